package dev.partita.conformance;

import dev.partita.cli.InProcess;
import java.io.StringWriter;
import java.net.URI;
import java.util.Map;

/**
 * Runs a command in this JVM, also one for which {@link CommandRun} would start a process. The
 * arguments must not make it use standard input or write items to standard output.
 */
final class LocalCommand {
  private LocalCommand() {}

  static CommandRun run(Map<String, String> environment, String... words) {
    StringWriter output = new StringWriter();
    return new CommandRun(InProcess.run(environment, output, words), output.toString());
  }

  static CommandRun run(URI server, String... words) {
    return run(Map.of("AWS_ENDPOINT_URL_DYNAMODB", server.toString()), words);
  }
}
