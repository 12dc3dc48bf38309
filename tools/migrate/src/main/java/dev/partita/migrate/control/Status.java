package dev.partita.migrate.control;

import com.fasterxml.jackson.core.JsonFactory;
import dev.partita.json.JsonRecord;
import dev.partita.json.Nulls;
import dev.partita.json.TreeWriter;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.StateFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a migration, as its process last wrote it.
 *
 * @param state copying, following, lagging, retrying, finished, stopped, failed, starting or
 *     unresponsive
 * @param failure why it failed; otherwise empty
 */
public record Status(
    String state,
    String source,
    String target,
    boolean isReversed,
    long updatedAtMillis,
    String failure,
    List<TableStatus> tables)
    implements JsonRecord {
  private static final Duration LAG_MAX = Duration.ofSeconds(15);
  private static final Duration HEARTBEAT_MAX = Duration.ofSeconds(15);

  /** The status of a process that is running, or has just failed with this message. */
  public static Status of(
      MigrationState migration, List<TableStatus> tables, String failure, long nowMillis) {
    String state;
    if (migration.isFinished()) {
      state = "finished";
    } else if (!failure.isEmpty()) {
      state = "failed";
    } else if (tables.stream().anyMatch(table -> !table.problem().isEmpty())) {
      state = "retrying";
    } else if (tables.isEmpty()
        || (migration.follows()
            && tables.stream().anyMatch(table -> table.spoolLagMillis() == null))) {
      state = "starting";
    } else if (tables.stream().anyMatch(table -> table.lagsMoreThan(LAG_MAX))) {
      state = "lagging";
    } else {
      state =
          migration.follows() && tables.stream().allMatch(TableStatus::isCopied)
              ? "following"
              : "copying";
    }
    return new Status(
        state,
        migration.source().url(),
        migration.target().url(),
        migration.isReversed(),
        nowMillis,
        failure,
        tables);
  }

  /** Reads the status, and corrects it if its process has ended or hangs. */
  public static Status read(StateDirectory directory, MigrationState migration, long nowMillis)
      throws IOException {
    boolean isRunning = directory.isHeld(StateDirectory.Lock.RUN);
    Status last = file(directory).find();
    if (last == null || last.isReversed != migration.isReversed()) {
      last = of(migration, List.of(), "", nowMillis);
    }
    if (migration.isFinished()) {
      return last.inactive("finished");
    }
    if (!isRunning) {
      return last.inactive(last.failure.isEmpty() ? "stopped" : "failed");
    }
    return last.isStale(nowMillis) ? last.inactive("unresponsive") : last;
  }

  boolean isStale(long nowMillis) {
    return nowMillis - updatedAtMillis > HEARTBEAT_MAX.toMillis();
  }

  private Status inactive(String newState) {
    List<TableStatus> stopped = tables.stream().map(TableStatus::stopped).toList();
    return new Status(newState, source, target, isReversed, updatedAtMillis, failure, stopped);
  }

  /** The file of a directory. */
  public static StateFile<Status> file(StateDirectory directory) {
    return new StateFile<>(directory.root().resolve("status.json"), Status.class);
  }

  /** 0 if the migration works or is finished, 3 if it is held up, 1 if it does not run. */
  public int exitCode() {
    return switch (state) {
      case "copying", "following", "finished" -> 0;
      case "retrying", "lagging", "starting", "unresponsive" -> 3;
      default -> 1;
    };
  }

  /** As text. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("%s: %s -> %s%s".formatted(state, source, target, isReversed ? " (reversed)" : ""));
    tables.forEach(table -> lines.add(table.text()));
    if (!failure.isEmpty()) {
      lines.add(failure);
    } else if (state.equals("stopped")) {
      lines.add(
          ("It last ran at %s. Resume it with partita migrate start;"
                  + " streams keep changes for 24 hours.")
              .formatted(Instant.ofEpochSecond(updatedAtMillis / 1_000)));
    }
    return lines;
  }

  /** As one JSON object. */
  public String json() {
    return new TreeWriter(new JsonFactory(), Nulls.KEEP, TreeWriter.Layout.COMPACT)
        .toText(toTree());
  }
}
