package dev.partita.backup.kinesis;

import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.Workers;
import dev.partita.engine.feed.FeedEnd;
import dev.partita.engine.feed.IdleFeeds;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.owner.TableOwnership;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * Wakes deliveries that have nothing to send. Leaders on this node report a change at once. One
 * survey of all idle tables finds the changes in groups that other nodes lead. Thread-safe.
 */
final class IdleDeliveries {
  private static final String SURVEY = "kinesis survey";
  private static final long SURVEY_MILLIS_MIN = 200;
  private static final long SURVEY_MILLIS_MAX = 5_000;
  private static final long SURVEY_MILLIS_PER_TABLE = 2;

  /** The task of a delivery. */
  record Sleeper(Workers workers, String key, TableOwnership ownership) {}

  private record Idle(Sleeper sleeper, FeedEnd end) {}

  private final Map<Integer, Idle> byTable = new ConcurrentHashMap<>();
  private final IntConsumer watcher = this::wake;

  /**
   * Watches a table whose changes are delivered up to {@code end}.
   *
   * @return whether the task may sleep. If not, a change may have preceded the watch, so the task
   *     must read the feed once more
   */
  boolean watch(EngineAccess engine, Sleeper sleeper, FeedEnd end) {
    watchGroups(engine);
    sleeper.workers.ensure(SURVEY, () -> () -> survey(engine, sleeper.workers));
    Idle idle = new Idle(sleeper, end);
    return idle.equals(byTable.put(end.tableId(), idle));
  }

  /** Wakes the delivery of a table whose descriptor has changed. */
  void check(TableDescriptor table) {
    Idle idle = byTable.get(table.tableId());
    if (idle != null && idle.end.tableVersion() != table.version()) {
      wake(table.tableId());
    }
  }

  private void wake(int tableId) {
    Idle idle = byTable.remove(tableId);
    if (idle != null) {
      idle.sleeper.workers.wake(idle.sleeper.key);
    }
  }

  private void watchGroups(EngineAccess engine) {
    engine.groups().all().forEach(replica -> replica.watchers().add(watcher));
  }

  private long survey(EngineAccess engine, Workers workers) throws InterruptedIOException {
    watchGroups(engine);
    byTable.values().removeIf(idle -> idle.sleeper.ownership.isOver());
    List<FeedEnd> ends =
        byTable.values().stream()
            .filter(idle -> idle.sleeper.workers.equals(workers))
            .map(Idle::end)
            .toList();
    Predicate<FeedEnd> isUnchanged =
        new IdleFeeds(engine.catalog(), engine.groups(), engine.clock()).findUnchanged(ends);
    ends.stream().filter(isUnchanged.negate()).forEach(end -> wake(end.tableId()));
    return Math.clamp(SURVEY_MILLIS_PER_TABLE * ends.size(), SURVEY_MILLIS_MIN, SURVEY_MILLIS_MAX);
  }
}
