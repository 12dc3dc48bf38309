package dev.partita.cli.backup;

import dev.partita.cli.options.Surroundings;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita backup}. */
@Command(
    name = "backup",
    description = "Creates, lists, restores, verifies and prunes backups in the object store.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Exit code: 0, 1 if anything failed, 2 for wrong options."})
public final class BackupCommand {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = CommandLine.ScopeType.INHERIT,
      description = "Shows this.")
  boolean help;

  private BackupCommand() {}

  /** The command with its subcommands. */
  public static CommandLine create(Map<String, String> environment, Surroundings surroundings) {
    return new CommandLine(new BackupCommand())
        .addSubcommand(new CreateCommand(environment, surroundings))
        .addSubcommand(new ListCommand(environment, surroundings))
        .addSubcommand(new RestoreCommand(environment, surroundings))
        .addSubcommand(new VerifyCommand(environment, surroundings))
        .addSubcommand(new PruneCommand(environment, surroundings))
        .addSubcommand(new CreateKeyCommand())
        .addSubcommand(new RotateKeyCommand(environment, surroundings))
        .addSubcommand(new ResetKeyCommand(environment, surroundings));
  }
}
