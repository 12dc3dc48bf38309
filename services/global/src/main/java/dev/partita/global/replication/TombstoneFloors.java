package dev.partita.global.replication;

import dev.partita.base.HybridLogicalClock;
import dev.partita.base.Scheduler;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.TableReplica;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Defects;
import dev.partita.engine.task.Ownership;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskRunner;
import dev.partita.engine.task.TaskSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the metadata leader, releases the tombstones that no member needs any more: those older than
 * the time up to which all members have delivered to each other.
 */
final class TombstoneFloors implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(TombstoneFloors.class);
  private static final long INTERVAL_MILLIS = 30_000;
  private static final long TICK_MILLIS = 500;
  private static final int TABLES_AT_ONCE = 64;

  /** A tombstone is dated by the local clock, its delivery by the clock of its origin. */
  private static final long MARGIN_MILLIS = 60_000;

  private record Asked(
      TableDescriptor table, Roster roster, CompletableFuture<Map<Integer, Progress>> reports) {}

  private final ReplicationHost host;
  private final Reports reports;
  private final TaskRunner<Task> runner;

  /** Outlives a leadership, so that frequent elections do not postpone the passes. */
  private volatile long passedAt;

  /** The steps on {@code scheduler} block. */
  TombstoneFloors(ReplicationHost host, Reports reports, Scheduler scheduler) {
    this.host = host;
    this.reports = reports;
    this.passedAt = host.clock().wallMillis();
    this.runner =
        new TaskRunner<>(
            TaskSettings.of("tombstones", scheduler).interrupting(),
            host.catalog().taskOwner(),
            (leadership, _) -> () -> step(leadership));
  }

  /** The floor that the reports of all members allow; 0 for none. */
  static long floor(Roster roster, Map<Integer, Progress> reports) {
    long millis = HybridLogicalClock.wallMillis(Progress.horizon(roster, reports)) - MARGIN_MILLIS;
    return millis <= 0 ? 0 : HybridLogicalClock.endOf(millis);
  }

  /** Starts to collect whenever this node is the metadata leader. */
  void start() {
    runner.start();
  }

  private long step(Ownership leadership) throws IOException {
    // The floor follows wall time, so a step of the clock makes a pass due.
    long now = host.clock().wallMillis();
    if (Math.abs(now - passedAt) >= INTERVAL_MILLIS) {
      pass(leadership);
      passedAt = now;
    }
    return TICK_MILLIS;
  }

  private void pass(Ownership leadership) throws IOException {
    List<Asked> asked = new ArrayList<>();
    for (TableDescriptor table : host.catalog().tables().values()) {
      Roster roster = Roster.of(table);
      if (roster != null) {
        asked.add(new Asked(table, roster, reports.ofMembers(table.tableId(), roster, false)));
      }
      if (asked.size() == TABLES_AT_ONCE) {
        collect(leadership, asked);
        asked.clear();
      }
    }
    collect(leadership, asked);
  }

  private void collect(Ownership leadership, List<Asked> tables) throws IOException {
    for (Asked asked : tables) {
      try {
        // The members' times prove no age if their clocks are wrong.
        long floor =
            Math.min(
                floor(asked.roster, Messages.await(asked.reports)),
                HybridLogicalClock.endOf(host.clock().expiryMillis() - MARGIN_MILLIS));
        if (floor > 0 && asked.roster.equals(Roster.of(host.feed(asked.table).table()))) {
          // A deposed leader does not know of a member that has joined since.
          leadership.confirm();
          new TableReplica(host.feed(asked.table)).collectTombstones(floor);
        }
      } catch (IOException | RuntimeException failure) {
        if (Defects.isFatal(failure)) {
          throw failure;
        }
        // Tombstones stay until the next pass; the senders report an unreachable member.
        Blocking.checkInterrupt();
        LOGGER.debug("Failed to collect the tombstones of table {}", asked.table.name(), failure);
      }
    }
  }

  /** Interrupts a running pass. */
  @Override
  public void close() {
    runner.close();
  }
}
