package dev.partita.migrate;

import dev.partita.base.Clock;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.item.Masks;
import dev.partita.migrate.remote.Connector;
import dev.partita.migrate.remote.Permits;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.Selection;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a migration in one direction, and their threads. */
final class Leg implements Closeable {
  private static final long POLL_MILLIS = 20;
  private static final Duration POSITIONS_TIMEOUT = Duration.ofMinutes(2);

  private final Parts parts;
  private final List<TableMigration> tables = new ArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /** What the tables share. */
  record Parts(
      MigrationState state,
      Remote source,
      Remote target,
      Permits permits,
      Masks masks,
      Clock clock) {
    static Parts of(MigrationState state, Connector connector, Clock clock) throws IOException {
      return new Parts(
          state,
          new Remote("source", state.source(), connector),
          new Remote("target", state.target(), connector),
          Permits.of((int) state.pace().parallel()),
          (state.isFinished() ? Selection.LIVE : state.selection()).masks(),
          clock);
    }
  }

  private Leg(Parts parts) {
    this.parts = parts;
  }

  /** Creates the files of a direction, and returns when the position in every stream is on disk. */
  static Leg begin(Parts parts, StateDirectory directory) throws IOException, InterruptedException {
    StateDirectory.delete(directory.tables(parts.state.isReversed()));
    return open(parts, directory, /* isNew= */ true);
  }

  /** Opens the files of a direction, and continues to spool. */
  static Leg resume(Parts parts, StateDirectory directory)
      throws IOException, InterruptedException {
    return open(parts, directory, /* isNew= */ false);
  }

  private static Leg open(Parts parts, StateDirectory directory, boolean isNew)
      throws IOException, InterruptedException {
    Leg leg = new Leg(parts);
    boolean isOpen = false;
    try {
      for (TablePair pair : parts.state.tables()) {
        Path files =
            directory.tables(parts.state.isReversed()).resolve("table-" + leg.tables.size());
        Remote source = parts.source;
        TableShape table =
            isNew ? source.require(source.client(), pair.source(), pair.sourceId()) : null;
        leg.tables.add(new TableMigration(parts, pair, files, table));
      }
      leg.followers().forEach(follower -> leg.spawn(follower::capture));
      if (isNew) {
        leg.awaitPositions();
      }
      isOpen = true;
      return leg;
    } finally {
      if (!isOpen) {
        leg.close();
      }
    }
  }

  private void awaitPositions() throws IOException, InterruptedException {
    long start = parts.clock.monotonicNanos();
    while (!followers().stream().allMatch(Follower::hasPosition)) {
      requireWorking();
      Optional<String> problem =
          followers().stream().flatMap(each -> each.problem().stream()).findFirst();
      if (problem.isPresent()
          && parts.clock.monotonicNanos() - start > POSITIONS_TIMEOUT.toNanos()) {
        throw new IOException("failed to read " + problem.get() + "; run the command again");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Begins to write to the target. */
  void startApplying() {
    tables.forEach(table -> spawn(table::apply));
  }

  private void spawn(Tasks.Task task) {
    threads.execute(() -> {
      try {
        task.run();
      } catch (IOException | InterruptedException | RuntimeException | Error failed) {
        failure.compareAndSet(null, failed);
      }
    });
  }

  /** Throws the first failure of a table. */
  void requireWorking() throws IOException {
    Throwable failed = failure.get();
    if (failed != null) {
      throw Tasks.explain(failed);
    }
  }

  Parts parts() {
    return parts;
  }

  List<TableMigration> tables() {
    return tables;
  }

  List<Follower> followers() {
    return tables.stream().flatMap(table -> Stream.ofNullable(table.follower())).toList();
  }

  boolean isCopied() {
    return tables.stream().allMatch(TableMigration::isCopied);
  }

  /** Stops all threads and waits for them. */
  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    threads.close();
    for (TableMigration table : tables) {
      table.close();
    }
  }
}
