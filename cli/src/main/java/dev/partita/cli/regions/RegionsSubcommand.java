package dev.partita.cli.regions;

import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.AdminOptions;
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

  RegionsSubcommand(Map<String, String> environment) {
    this.server = new AdminOptions(environment);
  }

  /** Returns the exit code. */
  abstract int run(AdminClient client, PrintWriter out) throws IOException;

  /** Names the server whose data the command reads or changes. */
  final void announce(String verb, AdminClient client) {
    PrintWriter err = Objects.requireNonNull(spec, "not parsed").commandLine().getErr();
    err.println("partita regions: " + verb + " " + client.endpoint());
  }

  @Override
  public Integer call() {
    CommandLine command = Objects.requireNonNull(spec, "not parsed").commandLine();
    try {
      return run(server.client(), command.getOut());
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
