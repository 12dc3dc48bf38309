package dev.partita.engine.group;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.KeyRange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a group as of the last applied entry of its log. Only the writer changes them,
 * after an entry is applied; any thread may read.
 */
final class GroupState {
  private final Map<PartitionId, PartitionState> partitions = new ConcurrentHashMap<>();

  /** The partitions of each table, so that installing one does not visit those of all tables. */
  private final Map<Integer, List<PartitionId>> byTable = new ConcurrentHashMap<>();

  private final Capacities capacities;
  final TransactionState transactions = new TransactionState();
  final MoveState moves = new MoveState();

  /**
   * The earliest second at which items expire that were written since {@link
   * ReplicationGroup#takeNewExpiries}, by partition.
   */
  final Map<PartitionId, Long> newExpiries = new ConcurrentHashMap<>();

  private Predicate<Runnable> countingThreads = _ -> false;
  private BooleanSupplier isOver = () -> true;

  GroupState(Capacities capacities) {
    this.capacities = capacities;
  }

  /** Called once, before the writer starts. */
  void ledIn(Leadership leadership, CountingThreads threads) {
    isOver = leadership::isOver;
    countingThreads = threads::tryStart;
  }

  /**
   * Runs {@code count} beside the writer, or returns false if no thread is free. Its argument tells
   * whether the partition or the leadership is gone.
   */
  boolean tryCount(PartitionState partition, Consumer<BooleanSupplier> count) {
    PartitionId id = partition.descriptor.id();
    return countingThreads.test(
        () -> count.accept(() -> isOver.getAsBoolean() || !partition.equals(find(id))));
  }

  /** Reads the state that is stored: each kind of record at once, as there may be many. */
  static GroupState load(KeyValueStore store, Capacities capacities) {
    GroupState state = new GroupState(capacities);
    forEach(
        store,
        GroupKeys.allDescriptors(),
        (_, value) -> {
          PartitionDescriptor descriptor = PartitionDescriptor.decode(value);
          state.put(
              new PartitionState(
                  descriptor,
                  PartitionCounters.ZERO,
                  ChangeLogState.EMPTY,
                  state.newExpiries,
                  capacities));
        });
    forEach(
        store,
        GroupKeys.allCounters(),
        (key, value) -> {
          PartitionState partition = state.find(GroupKeys.partition(key));
          if (partition != null) {
            partition.counters = PartitionCounters.decode(value);
          }
        });
    forEach(
        store,
        GroupKeys.allChangeLogs(),
        (key, value) -> {
          PartitionState partition = state.find(GroupKeys.partition(key));
          if (partition != null) {
            partition.changeLog = ChangeLogState.decode(value);
            partition.indexed(partition.changeLog.indexedThrough());
          }
        });
    forEach(
        store,
        GroupKeys.allIndexMarks(),
        (key, value) -> {
          PartitionState partition = state.find(GroupKeys.partition(key));
          if (partition != null) {
            partition.indexMarks.put(GroupKeys.markSource(key), IndexMark.decode(value));
          }
        });
    state.transactions.load(store);
    state.loadMoves(store);
    return state;
  }

  private void loadMoves(KeyValueStore store) {
    forEach(
        store,
        GroupKeys.allIncoming(),
        (key, value) ->
            moves.incoming.put(GroupKeys.partition(key), IncomingPartition.decode(value)));
    forEach(
        store,
        GroupKeys.allHandovers(),
        (key, value) -> moves.sealed.put(GroupKeys.partition(key), Handover.decode(value)));
  }

  private static void forEach(
      KeyValueStore store, KeyRange keys, BiConsumer<byte[], byte[]> record) {
    byte[] start = keys.start().array();
    byte[] end = keys.end().array();
    try (Cursor cursor = store.cursor(ColumnFamily.META, start, end, Direction.FORWARD)) {
      for (; cursor.isValid(); cursor.next()) {
        record.accept(cursor.key(), cursor.value());
      }
    }
  }

  @Nullable PartitionState find(PartitionId id) {
    return partitions.get(id);
  }

  /** The partition, if it takes writes of this storage key; otherwise null. */
  @Nullable PartitionState taking(PartitionId id, byte[] key) {
    PartitionState named = find(id);
    return named != null && named.descriptor.range().contains(key) && !named.isClosed()
        ? named
        : null;
  }

  /**
   * The partition that holds a storage key now: {@code id}, or one that has replaced it. Null if
   * the table is gone.
   */
  @Nullable PartitionState holding(PartitionId id, byte[] key) {
    PartitionState named = find(id);
    if (named != null && named.descriptor.range().contains(key)) {
      return named;
    }
    for (PartitionState other : partitions.values()) {
      if (other.descriptor.range().contains(key)) {
        return other;
      }
    }
    return null;
  }

  /** Whether a partition was split. Once it is removed, only its successors show that. */
  boolean isRetired(PartitionDescriptor partition) {
    PartitionState present = find(partition.id());
    if (present != null) {
      return present.descriptor.range().isEmpty();
    }
    return ofTable(partition).anyMatch(other -> other.succeeds(partition.id(), partition.range()));
  }

  private Stream<PartitionDescriptor> ofTable(PartitionDescriptor partition) {
    return byTable.getOrDefault(partition.tableId(), List.of()).stream()
        .map(partitions::get)
        .filter(Objects::nonNull)
        .map(state -> state.descriptor);
  }

  List<PartitionDescriptor> descriptors() {
    return partitions.values().stream().map(state -> state.descriptor).toList();
  }

  /** Whether another partition has marks of expiry under the same id. */
  boolean hasSiblingMarks(PartitionDescriptor partition) {
    return Stream.concat(ofTable(partition), moves.unserved())
        .anyMatch(sibling ->
            sibling.expiryMarks().equals(partition.expiryMarks())
                && !sibling.id().equals(partition.id())
                && sibling.schema().timeToLiveAttribute() != null);
  }

  /** Whether another range of the same table has records here that are moving in or out. */
  boolean hasMovingSibling(PartitionDescriptor partition) {
    return moves
        .unserved()
        .anyMatch(other ->
            other.tableId() == partition.tableId() && !other.range().equals(partition.range()));
  }

  /** Whether another partition of the same table holds keys and is replicated. */
  boolean hasReplicatedSibling(PartitionDescriptor partition) {
    return ofTable(partition)
        .anyMatch(sibling ->
            !sibling.id().equals(partition.id())
                && !sibling.range().isEmpty()
                && sibling.schema().isReplicated());
  }

  /** Adds a partition, or replaces its descriptor. */
  PartitionState install(PartitionDescriptor descriptor, ChangeLogState changeLog) {
    PartitionState present = partitions.get(descriptor.id());
    PartitionState installed =
        new PartitionState(
            descriptor,
            present == null ? PartitionCounters.ZERO : present.counters,
            changeLog,
            newExpiries,
            capacities);
    if (present != null) {
      installed.indexMarks.putAll(present.indexMarks);
      installed.deletions.set(present.deletions.get());
      installed.indexed(present.indexedThrough());
      if (present.descriptor.schema().changes().globalIndexes()) {
        // Otherwise nothing waits for the indexes: changes for earlier ones no longer count.
        installed.indexBacklogBytes.set(present.indexBacklogBytes.get());
      }
    }
    put(installed);
    if (descriptor.range().isEmpty()) {
      capacities.forgetPartition(descriptor.id().value()); // Others have replaced it.
    }
    return installed;
  }

  private void put(PartitionState partition) {
    PartitionId id = partition.descriptor.id();
    if (partitions.put(id, partition) == null) {
      byTable
          .computeIfAbsent(partition.descriptor.tableId(), _ -> new CopyOnWriteArrayList<>())
          .add(id);
    }
  }

  void remove(PartitionId id) {
    moves.sessions.remove(id);
    PartitionState removed = partitions.remove(id);
    if (removed != null) {
      byTable.computeIfPresent(
          removed.descriptor.tableId(), (_, ids) -> ids.remove(id) && ids.isEmpty() ? null : ids);
    }
    capacities.forgetPartition(id.value());
  }
}
