package dev.partita.cli.migrate;

import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita migrate}. */
@Command(
    name = "migrate",
    description =
        "Moves live tables between two endpoints with the DynamoDB API, verifies them, and can"
            + " carry later changes back.",
    synopsisSubcommandLabel = "COMMAND")
public final class MigrateCommand {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = CommandLine.ScopeType.INHERIT,
      description = "Shows this.")
  boolean help;

  private MigrateCommand() {}

  /**
   * The command with its subcommands.
   *
   * @param onStop registers what to do when the process should end
   */
  public static CommandLine create(Map<String, String> environment, Consumer<Runnable> onStop) {
    return new CommandLine(new MigrateCommand())
        .addSubcommand(new StartCommand(environment, onStop))
        .addSubcommand(new StatusCommand(environment, onStop))
        .addSubcommand(new VerifyCommand(environment, onStop))
        .addSubcommand(new FinishCommand(environment, onStop));
  }
}
