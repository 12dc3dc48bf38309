package dev.partita.engine.group;

import dev.partita.engine.capacity.PartitionMeter;
import org.jspecify.annotations.Nullable;

/** The size by which the write of an item is charged. */
final class WrittenSize {
  private WrittenSize() {}

  /** The larger of the sizes before and after a write. */
  static int of(PartitionMeter meter, @Nullable StoredItem before, @Nullable StoredItem after) {
    return Math.max(of(meter, before), of(meter, after));
  }

  private static int of(PartitionMeter meter, @Nullable StoredItem item) {
    return item == null ? 0 : meter.writtenSize(item.item(), item.size());
  }
}
