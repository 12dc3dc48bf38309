package dev.partita.global.replication;

import dev.partita.engine.group.Groups;
import dev.partita.engine.group.Leadership;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports which of many replicated tables may have changed, with one watch for each group. A
 * replica on this node reports what it applies, and a leader on another node is polled. Never
 * blocks. Used by one thread at a time, but the listener is called on any.
 */
final class TableWatches implements AutoCloseable {
  /** How often {@link #poll} is due while it returns true. */
  static final long POLL_MILLIS = 20;

  /** A follower may hear of a commit only with the next heartbeat, which is later than this. */
  private static final long FOLLOWER_POLL_MILLIS = 200;

  /** With more partitions in a group, they take turns. */
  private static final int PARTITIONS_PER_POLL = 128;

  private static final long START = Long.MIN_VALUE;

  private final Groups groups;
  private final IntConsumer listener;
  private final Map<Integer, List<PartitionPlacement>> tables = new HashMap<>();
  private final Map<ReplicationGroupId, GroupWatch> byGroup = new HashMap<>();

  private static final class Watched {
    final int tableId;
    volatile long polledSequence = -1;

    Watched(int tableId) {
      this.tableId = tableId;
    }
  }

  /** The listener gets table ids, also of tables that are not watched, and must not block. */
  TableWatches(Groups groups, IntConsumer listener) {
    this.groups = groups;
    this.listener = listener;
  }

  /** Watches the present partitions of a table. Earlier changes may not be reported. */
  void watch(TableDescriptor table) {
    if (!table.partitions().equals(tables.get(table.tableId()))) {
      unwatch(table.tableId());
      tables.put(table.tableId(), table.partitions());
      for (PartitionPlacement placement : table.partitions()) {
        byGroup
            .computeIfAbsent(placement.group(), GroupWatch::new)
            .partitions
            .put(placement.partition().value(), new Watched(table.tableId()));
      }
    }
  }

  void unwatch(int tableId) {
    List<PartitionPlacement> placements = tables.remove(tableId);
    if (placements != null) {
      for (PartitionPlacement placement : placements) {
        GroupWatch group = Objects.requireNonNull(byGroup.get(placement.group()));
        group.partitions.remove(placement.partition().value());
        if (group.partitions.isEmpty()) {
          group.attach(null);
          byGroup.remove(placement.group());
        }
      }
    }
  }

  /**
   * Follows the replicas and leaders of the groups.
   *
   * @param nowMillis monotonic time
   * @return whether a group is led elsewhere
   */
  boolean poll(long nowMillis) {
    boolean isAnyRemote = false;
    for (GroupWatch group : byGroup.values()) {
      isAnyRemote |= group.poll(nowMillis);
    }
    return isAnyRemote;
  }

  @Override
  public void close() {
    List.copyOf(tables.keySet()).forEach(this::unwatch);
  }

  private final class GroupWatch {
    final NavigableMap<Long, Watched> partitions = new ConcurrentSkipListMap<>();
    private final ReplicationGroupId id;
    private final Consumer<WriteSet> observer = this::applied;
    private @Nullable ReplicationGroup replica;
    private @Nullable Leadership leadership;
    private long polledThrough = START;
    private long nextCycleMillis = Long.MIN_VALUE;
    private volatile boolean isReading;

    GroupWatch(ReplicationGroupId id) {
      this.id = id;
    }

    void attach(@Nullable ReplicationGroup next) {
      if (replica != null) {
        replica.watchers().remove(listener);
        replica.observers().remove(observer);
      }
      replica = next;
      if (next != null) {
        next.watchers().add(listener);
        next.observers().add(observer);
      }
    }

    /** The key of a change record begins with its partition; see docs/internals/formats.md. */
    private void applied(WriteSet writeSet) {
      writeSet.forEachKeyInPlace((family, isRange, bytes, offset, length) -> {
        if (family == ColumnFamily.CHANGES && !isRange && length >= Long.BYTES) {
          Watched partition = partitions.get(ByteBuffer.wrap(bytes).getLong(offset));
          if (partition != null) {
            listener.accept(partition.tableId);
          }
        }
      });
    }

    boolean poll(long nowMillis) {
      ReplicationGroup here = groups.here(id);
      Leadership leading = here != null && here.isLeading() ? here.leadership() : null;
      if (!Objects.equals(here, replica) || !Objects.equals(leading, leadership)) {
        attach(here);
        leadership = leading;
        // No notification covers the time before, or a copy of the store.
        partitions.values().forEach(partition -> listener.accept(partition.tableId));
      }
      if (leading == null && !isReading) {
        if (polledThrough != START) {
          readNext();
        } else if (nowMillis >= nextCycleMillis) {
          nextCycleMillis = here == null ? nowMillis : nowMillis + FOLLOWER_POLL_MILLIS;
          readNext();
        }
      }
      return leading == null;
    }

    /** A failed read reports nothing: the survey wakes the senders, which report the failure. */
    private void readNext() {
      List<PartitionId> some =
          partitions.tailMap(polledThrough, false).keySet().stream()
              .limit(PARTITIONS_PER_POLL)
              .map(PartitionId::new)
              .toList();
      boolean isLast = some.isEmpty() || some.getLast().value() == partitions.lastKey();
      polledThrough = isLast ? START : some.getLast().value();
      isReading = true;
      var _ =
          groups
              .figures(Map.of(id, some), /* consistent= */ true)
              .thenAccept(found -> found.forEach(this::compare))
              .whenComplete((_, _) -> isReading = false);
    }

    private void compare(PartitionId partition, PartitionFigures figures) {
      Watched watched = partitions.get(partition.value());
      long sequence = figures.counters().lastSequence();
      if (watched != null && watched.polledSequence != sequence) {
        watched.polledSequence = sequence;
        listener.accept(watched.tableId);
      }
    }
  }
}
