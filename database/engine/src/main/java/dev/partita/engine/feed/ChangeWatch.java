package dev.partita.engine.feed;

import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.PartitionPlacement;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * Waits for changes of a replicated table. Leaders on this node notify it. For other groups it
 * polls the log position of the local replica, and without one it assumes a change after each poll
 * interval. Only {@link #wake} is thread-safe.
 *
 * @deprecated Every write of a group calls all its watches. Use one of {@link
 *     ReplicationGroup#watchers} for all tables.
 */
@Deprecated
public final class ChangeWatch implements AutoCloseable {
  private static final long POLL_MILLIS = 20;

  private final TableFeed feed;
  private final BlockingQueue<Boolean> signal = new ArrayBlockingQueue<>(1);
  private final IntConsumer watcher;
  private final Map<ReplicationGroupId, ReplicationGroup> watched = new HashMap<>();
  private final Map<ReplicationGroupId, Long> lastEntries = new HashMap<>();

  ChangeWatch(TableFeed feed) {
    this.feed = feed;
    int tableId = feed.table().tableId();
    this.watcher =
        changed -> {
          if (changed == tableId) {
            var _ = signal.offer(true);
          }
        };
  }

  /** Returns once the table may have changed since the last call, or after {@code millisMax}. */
  public void await(long millisMax) throws InterruptedIOException {
    Set<ReplicationGroupId> ids = PartitionPlacement.byGroup(feed.table().partitions()).keySet();
    for (ReplicationGroupId id : List.copyOf(watched.keySet())) {
      if (!ids.contains(id)) { // The table has moved out.
        Objects.requireNonNull(watched.remove(id)).watchers().remove(watcher);
        lastEntries.remove(id);
      }
    }
    try {
      for (long left = millisMax; left > 0; ) {
        boolean isLedHere = true;
        for (ReplicationGroupId id : ids) {
          ReplicationGroup replica = feed.groups().here(id);
          if (replica == null) {
            left = Math.min(left, POLL_MILLIS);
          } else {
            isLedHere &= look(replica);
          }
        }
        long millis = isLedHere ? left : Math.min(left, POLL_MILLIS);
        if (signal.poll(millis, TimeUnit.MILLISECONDS) != null) {
          return;
        }
        left -= millis;
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** Ends the present or the next {@link #await}. */
  public void wake() {
    var _ = signal.offer(true);
  }

  /** Signals a change that no notification has covered; returns whether the replica leads. */
  private boolean look(ReplicationGroup replica) {
    ReplicationGroup before = watched.put(replica.id(), replica);
    if (!replica.equals(before)) {
      if (before != null) {
        before.watchers().remove(watcher);
      }
      replica.watchers().add(watcher);
      var _ = signal.offer(true);
    }
    boolean isLeading = replica.isLeading();
    Long entry = isLeading ? Long.MAX_VALUE : replica.lastEntry();
    if (!entry.equals(lastEntries.put(replica.id(), entry))) {
      var _ = signal.offer(true);
    }
    return isLeading;
  }

  @Override
  public void close() {
    watched.values().forEach(replica -> replica.watchers().remove(watcher));
    watched.clear();
  }
}
