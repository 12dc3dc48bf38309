package dev.partita.cli.regions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.AdminOptions;
import dev.partita.cli.text.Printable;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options and error handling that all region commands share. */
abstract class RegionsSubcommand implements Callable<Integer> {
  @Mixin private final AdminOptions server;
  @Spec private @Nullable CommandSpec spec;

  private @Nullable AdminClient client;

  RegionsSubcommand(Map<String, String> environment) {
    this.server = new AdminOptions(environment);
  }

  /** Returns the exit code. */
  abstract int run(PrintWriter out) throws IOException;

  JsonTree get(String path) throws IOException {
    return JsonTree.parse(client().get(path).getBytes(UTF_8));
  }

  JsonTree post(String path, Map<String, ?> parameters) throws IOException {
    return JsonTree.parse(client().post(path, parameters).getBytes(UTF_8));
  }

  private AdminClient client() throws IOException {
    if (client == null) {
      client = server.client();
    }
    return client;
  }

  /** A member of a response, safe to print. */
  static String text(JsonTree object, String name) {
    return Printable.line(object.get(name).text());
  }

  static long number(JsonTree object, String name) {
    return object.get(name).number().longValue();
  }

  @Override
  public Integer call() {
    CommandLine command = Objects.requireNonNull(spec, "not parsed").commandLine();
    try {
      return run(command.getOut());
    } catch (IOException failed) {
      String message = String.valueOf(failed.getMessage());
      command
          .getErr()
          .println(
              "partita regions: "
                  + (message.startsWith("unknown command")
                      ? "the server has no other regions; start it with --regions or --links"
                      : message));
      return 1;
    } finally {
      command.getOut().flush();
    }
  }
}
