package dev.partita.engine.group;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreReader;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a group stores besides items, for checks that compare it with the items: rows of local
 * indexes, marks of expiry, counts. May read the disk. Thread-safe.
 */
public final class DerivedReader {
  private final StoreReader store;

  DerivedReader(StoreReader store) {
    this.store = store;
  }

  /** The descriptor of a partition; null if it is not here. */
  public @Nullable PartitionDescriptor descriptor(PartitionId partition) {
    byte[] stored = store.get(ColumnFamily.META, GroupKeys.descriptor(partition));
    return stored == null ? null : PartitionDescriptor.decode(stored);
  }

  /** The counts of a partition; zero if none are stored. */
  public PartitionCounters counters(PartitionId partition) {
    byte[] stored = store.get(ColumnFamily.META, GroupKeys.counters(partition));
    return stored == null ? PartitionCounters.ZERO : PartitionCounters.decode(stored);
  }

  /** The rows of local indexes under several keys, in their order. */
  public List<@Nullable StoredItem> localIndexRows(List<byte[]> keys) {
    return read(ColumnFamily.LOCAL_INDEX_ROWS, keys);
  }

  private List<@Nullable StoredItem> read(ColumnFamily family, List<byte[]> keys) {
    List<byte @Nullable []> values = store.multiGet(family, keys);
    List<@Nullable StoredItem> rows = new ArrayList<>(values.size());
    for (int index = 0; index < keys.size(); index++) {
      rows.add(StoredItem.read(keys.get(index), values.get(index)));
    }
    return rows;
  }

  /** Whether each of these items has its mark of expiry, in their order. */
  public List<Boolean> areMarked(PartitionDescriptor partition, List<ExpiringItem> items) {
    PartitionId under = partition.expiryMarks();
    List<byte[]> keys =
        items.stream().map(item -> GroupKeys.expiry(under, item.second(), item.key())).toList();
    List<Boolean> marked = new ArrayList<>(keys.size());
    for (byte @Nullable [] value : store.multiGet(ColumnFamily.EXPIRY, keys)) {
      marked.add(value != null);
    }
    return marked;
  }

  /** Walks the marks of a partition, the earliest expiry first; close it soon. */
  public ExpiryCursor expiryMarks(PartitionDescriptor partition) {
    return new ExpiryCursor(store, partition, 0);
  }

  /** Walks the sizes of the item collections in a range, in key order; close it soon. */
  public CollectionCursor collections(KeyRange range) {
    return new CollectionCursor(
        store.cursor(
            ColumnFamily.META,
            GroupKeys.collectionBytes(range.start().array()),
            GroupKeys.collectionBytes(range.end().array()),
            Direction.FORWARD));
  }
}
