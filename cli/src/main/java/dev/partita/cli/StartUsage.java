package dev.partita.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Describes {@code partita start} to picocli, for the help. */
final class StartUsage {
  /** The options that developers need, which are listed first. */
  private static final Set<String> FIRST =
      Set.of(
          "--port",
          "--data",
          "--in-memory",
          "--init",
          "--region",
          "--cors",
          "--like-aws",
          "--capacity",
          "--log-requests",
          "--inspect",
          "--test-controls",
          "--accounts",
          "--dynamodb-local");

  private StartUsage() {}

  static CommandSpec spec() {
    CommandSpec spec = CommandSpec.create().name("start");
    spec.usageMessage()
        .description("Starts a server. This is the default subcommand.")
        .sortOptions(false)
        .abbreviateSynopsis(true)
        .footer(
            "",
            "Each option can also be set by an environment variable (PARTITA_PORT, "
                + "PARTITA_IN_MEMORY ...) or by a key of the file (port, in-memory ...). Options "
                + "win over the environment, that over the file.",
            "",
            "The flags of DynamoDB Local are accepted too: -port, -inMemory, -dbPath, -sharedDb, "
                + "-cors, -delayTransientStatuses (5 s), -optimizeDbBeforeStartup, "
                + "-disableTelemetry, -help.",
            "",
            "Exit code: 0 after SIGTERM or Ctrl-C, 1 if the server cannot start, 2 for wrong "
                + "options.");
    List<StartOption> options = new ArrayList<>(StartOption.ALL);
    options.sort(Comparator.comparing(option -> Collections.disjoint(option.names(), FIRST)));
    for (StartOption option : options) {
      boolean help = option.equals(StartOption.HELP);
      OptionSpec.Builder builder =
          OptionSpec.builder(option.names().toArray(String[]::new))
              .description(option.description())
              .hidden(option.description().isEmpty())
              .usageHelp(help);
      if (option.takesValue()) {
        builder.type(String.class).paramLabel(option.valueLabel());
      } else {
        builder.type(boolean.class);
      }
      spec.addOption(builder.build());
    }
    return spec;
  }
}
