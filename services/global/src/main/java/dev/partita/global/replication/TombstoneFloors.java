package dev.partita.global.replication;

import dev.partita.base.HybridLogicalClock;
import dev.partita.base.Scheduler;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.FeedEnd;
import dev.partita.engine.feed.IdleFeeds;
import dev.partita.engine.feed.TableFeed;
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
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the metadata leader, releases the tombstones that no member needs any more: those older than
 * the time up to which all members have delivered to each other. A table is skipped once it has no
 * tombstones and stays unchanged, which one survey finds out for all tables.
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

  /**
   * A table as of its last collection. Every delete is a change, so while the table has none after
   * {@code end}, all its tombstones were written up to {@code time}.
   *
   * @param floor the tombstones up to this time are gone
   */
  private record Collected(FeedEnd end, long time, long floor) {}

  private final ReplicationHost host;
  private final Reports reports;
  private final TaskRunner<Task> runner;

  /** By table id. Stays true under another leader, because it only says what has happened. */
  private final Map<Integer, Collected> collected = new ConcurrentHashMap<>();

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
    forgetChanged();
    List<Asked> asked = new ArrayList<>();
    for (TableDescriptor table : host.catalog().tables().values()) {
      Roster roster = Roster.of(table);
      if (roster != null && isDue(table) && isReachable(roster)) {
        asked.add(new Asked(table, roster, reports.ofMembers(table.tableId(), roster, false)));
      }
      if (asked.size() == TABLES_AT_ONCE) {
        collect(leadership, asked);
        asked.clear();
      }
    }
    collect(leadership, asked);
  }

  private void forgetChanged() throws IOException {
    IdleFeeds.Survey survey =
        new IdleFeeds(host.catalog(), host.groups(), host.clock())
            .survey(collected.values().stream().map(Collected::end).toList());
    collected.values().removeIf(each -> !survey.isIdle().test(each.end));
  }

  /** An unchanged table needs one more collection, once its newest tombstone is old enough. */
  private boolean isDue(TableDescriptor table) {
    Collected last = collected.get(table.tableId());
    return last == null || (last.floor < last.time && last.time <= floorMax());
  }

  private boolean isReachable(Roster roster) {
    return roster.others().stream().allMatch(to -> host.links().state(to.region()).connected());
  }

  /** The members' times prove no age if their clocks are wrong. */
  private long floorMax() {
    return HybridLogicalClock.endOf(host.clock().expiryMillis() - MARGIN_MILLIS);
  }

  private void remember(TableFeed feed, long floor) throws IOException {
    TableDescriptor table = feed.table();
    Collected last = collected.get(table.tableId());
    List<SenderState> senders = SenderState.all(table);
    if (last != null) {
      collected.put(table.tableId(), new Collected(last.end, last.time, floor));
    } else if (!senders.isEmpty()) {
      FeedEnd end = feed.changes(senders.getFirst().id()).end();
      collected.put(table.tableId(), new Collected(end, feed.close(0).now(), /* floor= */ 0));
    }
  }

  private void collect(Ownership leadership, List<Asked> tables) throws IOException {
    for (Asked asked : tables) {
      try {
        long floor = Math.min(floor(asked.roster, Messages.await(asked.reports)), floorMax());
        if (floor > 0 && asked.roster.equals(Roster.of(host.feed(asked.table).table()))) {
          // A deposed leader does not know of a member that has joined since.
          leadership.confirm();
          new TableReplica(host.feed(asked.table)).collectTombstones(floor);
          remember(host.feed(asked.table), floor);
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
