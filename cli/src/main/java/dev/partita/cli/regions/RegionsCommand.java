package dev.partita.cli.regions;

import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita regions}. */
@Command(
    name = "regions",
    description = "Shows and verifies the replication of global tables, and removes lost regions.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Exit code: 0, 1 if the command failed, 2 for wrong options."})
public final class RegionsCommand {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = CommandLine.ScopeType.INHERIT,
      description = "Shows this.")
  boolean help;

  private RegionsCommand() {}

  /** The command with its subcommands. */
  public static CommandLine create(Map<String, String> environment) {
    return new CommandLine(new RegionsCommand())
        .addSubcommand(new StatusCommand(environment))
        .addSubcommand(new VerifyCommand(environment))
        .addSubcommand(new RemoveCommand(environment));
  }
}
