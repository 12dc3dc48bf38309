package dev.partita.engine.group;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.ItemKeyFormat;
import org.jspecify.annotations.Nullable;

/** Finds where a partition can be divided into parts of about equal size. */
final class MiddleKey {
  /** Enough to tell a thousandth of a partition. */
  private static final int STEPS = 10;

  private MiddleKey() {}

  /**
   * A storage key between two item collections; null if one of these makes nearly all of the
   * partition. Estimates sizes without reading items.
   */
  static byte @Nullable [] of(KeyValueStore store, PartitionDescriptor partition) {
    byte[] start = partition.range().start().array();
    byte[] end = partition.range().end().array();
    long all = store.approximateSize(ColumnFamily.ITEMS, start, end).bytes();
    long low = ItemKeyFormat.hashOf(start);
    // The end of a table is no hash.
    long high =
        end.length < ItemKeyFormat.partitionKeyLengthOffset() ? -1 : ItemKeyFormat.hashOf(end);
    byte[] best = null;
    for (int step = 0; step < STEPS && Long.compareUnsigned(low, high) < 0; step++) {
      long middle = low + ((high - low) >>> 1);
      byte[] cut = ItemKeyFormat.hashBoundary(partition.tableId(), middle);
      long below = store.approximateSize(ColumnFamily.ITEMS, start, cut).bytes();
      if (below > all / 10 && below < all - all / 10) {
        best = cut;
      }
      if (below < all / 2) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return best;
  }
}
