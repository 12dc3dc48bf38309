package dev.partita.engine.metadata;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The next ids of tables, partitions and streams. They only grow, even when another replica has
 * led, so that no id is assigned twice.
 */
final class CatalogIds {
  private static final int NEXT_TABLE_ID = 1;
  private static final int NEXT_PARTITION_ID = 2;
  private static final int NEXT_STREAM_ID = 4;

  private final AtomicInteger nextTable = new AtomicInteger(1);
  private final AtomicLong nextPartition = new AtomicLong(1);
  private final AtomicLong nextStream = new AtomicLong(1);

  int takeTable() {
    return nextTable.getAndIncrement();
  }

  long takeStream() {
    return nextStream.getAndIncrement();
  }

  long takePartitions(int count) {
    return nextPartition.getAndAdd(count);
  }

  /** Marks these ids and all before them as used. */
  void useUp(int table, long partition, long stream) {
    nextTable.accumulateAndGet(table + 1, Math::max);
    nextPartition.accumulateAndGet(partition + 1, Math::max);
    nextStream.accumulateAndGet(stream + 1, Math::max);
  }

  /** Takes over the used ids from the node settings. */
  void useUp(FieldReader settings) {
    useUp(
        (int) settings.integer(NEXT_TABLE_ID, 1) - 1,
        settings.integer(NEXT_PARTITION_ID, 1) - 1,
        settings.integer(NEXT_STREAM_ID, 1) - 1);
  }

  /** Takes over the used ids of {@code other}. */
  void useUp(CatalogIds other) {
    useUp(other.nextTable.get() - 1, other.nextPartition.get() - 1, other.nextStream.get() - 1);
  }

  /** Adds them to the node settings. */
  FieldWriter addTo(FieldWriter settings) {
    return settings
        .integer(NEXT_TABLE_ID, nextTable.get())
        .integer(NEXT_PARTITION_ID, nextPartition.get())
        .integer(NEXT_STREAM_ID, nextStream.get());
  }
}
