package dev.partita.engine.stream;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.FeedCursor;
import dev.partita.engine.group.LoggedChange;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.storage.DamagedFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The oldest change that each subscriber has not confirmed, in the partitions of one group. It
 * comes from the stored cursors, so it depends neither on a running subscriber nor on an earlier
 * leader. Only {@link #all} is thread-safe.
 */
final class UnconfirmedChanges {
  /**
   * The oldest change of one partition and subscriber.
   *
   * @param wallMillis when it was written; when it was found, if that is earlier or it is damaged
   */
  record Oldest(int tableId, String subscription, long sequence, long wallMillis) {}

  private final ReplicationGroup group;
  private final Map<PartitionId, List<Oldest>> byPartition = new ConcurrentHashMap<>();

  UnconfirmedChanges(ReplicationGroup group) {
    this.group = group;
  }

  /** Updates a partition, and reads a record for each cursor that has moved. */
  void update(PartitionDescriptor partition, long nowMillis) {
    long last = group.lastSequence(partition.id());
    ChangeLogState log = group.changeLog(partition.id());
    List<Oldest> found = new ArrayList<>();
    for (FeedCursor cursor : log == null ? List.<FeedCursor>of() : log.cursors()) {
      Oldest oldest = cursor.confirmed() < last ? find(partition, cursor, nowMillis) : null;
      if (oldest != null) {
        found.add(oldest);
      }
    }
    if (found.isEmpty()) {
      remove(partition.id());
    } else {
      byPartition.put(partition.id(), found);
    }
  }

  private @Nullable Oldest find(PartitionDescriptor partition, FeedCursor cursor, long nowMillis) {
    for (Oldest known : byPartition.getOrDefault(partition.id(), List.of())) {
      if (known.subscription.equals(cursor.subscription()) && known.sequence > cursor.confirmed()) {
        return known;
      }
    }
    long sequence = cursor.confirmed() + 1;
    long millis = nowMillis;
    try {
      LoggedChange change = StreamRetention.changeFrom(group, partition.id(), sequence);
      if (change == null) {
        return null;
      }
      sequence = change.sequence();
      millis = Math.min(millis, HybridLogicalClock.wallMillis(change.record().writeTime()));
    } catch (DamagedFileException damage) {
      // The subscriber cannot read it either, so it must still age.
    }
    return new Oldest(partition.tableId(), cursor.subscription(), sequence, millis);
  }

  void remove(PartitionId partition) {
    byPartition.remove(partition);
  }

  /** The partitions with unconfirmed changes. They need another update even without a write. */
  Iterable<PartitionId> partitions() {
    return byPartition.keySet();
  }

  Stream<Oldest> all() {
    return byPartition.values().stream().flatMap(List::stream);
  }
}
