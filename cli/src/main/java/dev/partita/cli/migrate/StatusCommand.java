package dev.partita.cli.migrate;

import dev.partita.migrate.Migration;
import dev.partita.migrate.control.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita migrate status}. */
@Command(
    name = "status",
    description = "Shows the progress and the lag of each table.",
    footer = {
      "",
      "Exit code: 0 if it is working or finished, 1 if it is not running, 3 if it is held up."
    })
final class StatusCommand extends MigrateSubcommand {
  @Option(names = "--state", paramLabel = "DIR", required = true, description = STATE_HELP)
  private @Nullable Path state;

  @Option(names = "--json", description = "Prints JSON instead of text.")
  private boolean json;

  StatusCommand(Map<String, String> environment, Consumer<Runnable> onStop) {
    super(environment, onStop);
  }

  @Override
  int run(Migration.Context context) throws IOException {
    Status status = migration(state, context).status();
    (json ? List.of(status.json()) : status.lines()).forEach(context.report()::result);
    return status.exitCode();
  }
}
