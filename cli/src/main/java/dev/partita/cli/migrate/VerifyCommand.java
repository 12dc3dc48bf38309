package dev.partita.cli.migrate;

import dev.partita.migrate.Migration;
import dev.partita.migrate.control.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita migrate verify}. */
@Command(
    name = "verify",
    description = "Compares both sides item by item, while writes continue.",
    footer = {"", "Exit code: 0 identical, 3 lagging, 4 diverged, 1 for a failure."})
final class VerifyCommand extends MigrateSubcommand {
  @Option(names = "--state", paramLabel = "DIR", required = true, description = STATE_HELP)
  private @Nullable Path state;

  @Option(
      names = "--repair",
      description = "Makes diverged items equal to the source's, and deletes surplus ones.")
  private boolean repairs;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long the replay may take to catch up. Default: 60.")
  private long waitSeconds = 60;

  VerifyCommand(Map<String, String> environment, Consumer<Runnable> onStop) {
    super(environment, onStop);
  }

  @Override
  int run(Migration.Context context) throws IOException, InterruptedException {
    return migration(state, context).perform(Job.verify(repairs, seconds("--wait", waitSeconds)));
  }
}
