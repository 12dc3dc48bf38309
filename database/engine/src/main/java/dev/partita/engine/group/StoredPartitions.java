package dev.partita.engine.group;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a replica that does not lead: nothing in memory is kept up to date there, so
 * each call reads the few records that it needs. May read the disk.
 */
final class StoredPartitions {
  private final Supplier<KeyValueStore> store;
  private final Capacities capacities;

  /**
   * The partitions in a store.
   *
   * @param store the present one; asked again if it was replaced during a read
   */
  StoredPartitions(Supplier<KeyValueStore> store, Capacities capacities) {
    this.store = store;
    this.capacities = capacities;
  }

  /** A partition as it is stored, without the marks of indexes; null if it is not here. */
  @Nullable PartitionState find(PartitionId id) {
    List<byte[]> keys =
        List.of(GroupKeys.descriptor(id), GroupKeys.counters(id), GroupKeys.changeLog(id));
    List<byte @Nullable []> records = read(present -> present.multiGet(ColumnFamily.META, keys));
    byte[] descriptor = records.get(0);
    byte[] counters = records.get(1);
    byte[] changeLog = records.get(2);
    return descriptor == null
        ? null
        : new PartitionState(
            PartitionDescriptor.decode(descriptor),
            counters == null ? PartitionCounters.ZERO : PartitionCounters.decode(counters),
            changeLog == null ? ChangeLogState.EMPTY : ChangeLogState.decode(changeLog),
            new HashMap<>(),
            capacities);
  }

  /** The descriptor of a partition; null if it is not here. */
  @Nullable PartitionDescriptor descriptor(PartitionId id) {
    byte[] record = read(present -> present.get(ColumnFamily.META, GroupKeys.descriptor(id)));
    return record == null ? null : PartitionDescriptor.decode(record);
  }

  /** The descriptors of all partitions, in no order. */
  List<PartitionDescriptor> descriptors() {
    return all(
        ColumnFamily.META,
        GroupKeys.allDescriptors(),
        (_, value) -> PartitionDescriptor.decode(value));
  }

  long changeBytesAfter(PartitionId partition, long sequence) {
    byte[] start = GroupKeys.change(partition, sequence + 1);
    byte[] end = GroupKeys.afterPartition(partition);
    return read(present -> present.approximateSize(ColumnFamily.CHANGES, start, end).bytes());
  }

  /** The transactions that have prepared here and are not finished. */
  List<PendingTransaction> pendingTransactions() {
    return all(
        ColumnFamily.TRANSACTIONS,
        KeyRange.of(TransactionKeys.preparedStart(), TransactionKeys.preparedEnd()),
        (key, value) -> {
          PreparedTransaction held = PreparedTransaction.decode(key, value, _ -> null);
          return new PendingTransaction(held.id(), held.ledger());
        });
  }

  private <T> List<T> all(
      ColumnFamily family, KeyRange keys, BiFunction<byte[], byte[], T> decode) {
    return read(present -> {
      List<T> records = new ArrayList<>();
      byte[] start = keys.start().array();
      byte[] end = keys.end().array();
      try (Cursor cursor = present.cursor(family, start, end, Direction.FORWARD)) {
        for (; cursor.isValid(); cursor.next()) {
          records.add(decode.apply(cursor.key(), cursor.value()));
        }
      }
      return records;
    });
  }

  /** Reads the present store, and the next one if that is replaced meanwhile. */
  @SuppressWarnings("ReferenceEquality") // whether it is another store
  <T> T read(Function<KeyValueStore, T> read) {
    while (true) {
      KeyValueStore present = store.get();
      try {
        return read.apply(present);
      } catch (StoreClosedException closed) {
        if (present == store.get()) {
          throw closed;
        }
      }
    }
  }
}
