package dev.partita.cli.migrate;

import dev.partita.base.Omissions;
import dev.partita.migrate.Migration;
import dev.partita.migrate.control.Job;
import dev.partita.migrate.state.MigrationState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita migrate finish}. */
@Command(
    name = "finish",
    description =
        "Checks that the writers have stopped, drains and verifies,"
            + " and enables time to live on the target.",
    footer = {
      "",
      "Exit code: 0 if the applications can switch to the target, or if nothing would block a"
          + " rehearsed cut-over; otherwise 1."
    })
final class FinishCommand extends MigrateSubcommand {
  @Option(names = "--state", paramLabel = "DIR", required = true, description = STATE_HELP)
  private @Nullable Path state;

  @Option(
      names = "--reverse",
      description =
          "Afterwards, writes the target's changes to the source. If no start"
              + " is running, this command continues as one.")
  private boolean reverses;

  @Option(
      names = "--quiet-period",
      paramLabel = "SECONDS",
      description = "How long the source must be without writes. Default: 10.")
  private long quietSeconds = 10;

  @Option(
      names = "--dry-run",
      description =
          "Rehearses while the writers continue: reports what would block the cut-over and how"
              + " long it would take, and changes nothing.")
  private boolean isDryRun;

  @Option(
      names = Omissions.OPTION,
      description = "Continues although a setting of the source is named as left out.")
  private boolean acceptsOmissions;

  FinishCommand(Map<String, String> environment, Consumer<Runnable> onStop) {
    super(environment, onStop);
  }

  @Override
  int run(Migration.Context context) throws IOException, InterruptedException {
    long quiet = seconds("--quiet-period", quietSeconds);
    Job job = isDryRun ? Job.rehearse(reverses, quiet) : Job.finish(reverses, quiet);
    return migration(state, context).perform(job.with(new Omissions(acceptsOmissions)));
  }

  @Override
  boolean runsUntilStopped(Migration.Context context) {
    return reverses && !isDryRun && migration(state, context).is(MigrationState::isReversed);
  }
}
