package dev.partita.cli.iam;

import dev.partita.cli.text.Printable;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code partita iam tokens}. */
@Command(
    name = "tokens",
    description = "Bearer tokens with which Prometheus reads the metrics.",
    synopsisSubcommandLabel = "COMMAND")
final class TokensCommand extends IamGroup {
  private static final String NAME = "TokenName";

  @Command(name = "create", description = "Creates a token and prints it once.")
  int create(
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--output",
              paramLabel = "FILE",
              description = "Writes the token to this new file, with mode 0600.")
          @Nullable Path output) {
    return run(session -> {
      session.secret(
          "create-metrics-token",
          Map.of(NAME, name),
          output,
          answer -> Printable.line(answer.get("Token").text()) + "\n");
      return 0;
    });
  }

  @Command(name = "list", description = "Lists the names of the tokens.")
  int list() {
    return run(session ->
        session.list(session.ask("list-metrics-tokens", Map.of()), "Tokens", NAME, "Created"));
  }

  @Command(name = "delete", description = "Deletes a token.")
  int delete(@Parameters(paramLabel = "NAME") String name) {
    return change("delete-metrics-token", Map.of(NAME, name));
  }
}
