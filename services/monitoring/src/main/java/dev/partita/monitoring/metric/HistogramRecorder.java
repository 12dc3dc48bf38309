package dev.partita.monitoring.metric;

import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Collects the {@link Histogram} of one minute from many threads. Each table has several, so it
 * allocates buckets only for the powers of two that occur, about 100 bytes for each.
 */
public final class HistogramRecorder {
  private static final int BLOCK_BUCKETS = 16;

  private final AtomicReferenceArray<AtomicIntegerArray> blocks =
      new AtomicReferenceArray<>(Histogram.BUCKETS / BLOCK_BUCKETS);

  /** Records a value with one atomic increment. */
  public void add(double value) {
    int bucket = Histogram.bucketOf(value);
    int place = bucket / BLOCK_BUCKETS;
    AtomicIntegerArray block = blocks.get(place);
    if (block == null) {
      blocks.compareAndSet(place, null, new AtomicIntegerArray(BLOCK_BUCKETS));
      block = blocks.get(place);
    }
    block.incrementAndGet(bucket % BLOCK_BUCKETS);
  }

  /**
   * The values since the last reset. A concurrent value is in this snapshot or the next.
   *
   * @param resets whether the next snapshot begins empty
   */
  public Histogram snapshot(boolean resets) {
    long[] copy = new long[Histogram.BUCKETS];
    for (int place = 0; place < blocks.length(); place++) {
      AtomicIntegerArray block = blocks.get(place);
      for (int index = 0; block != null && index < BLOCK_BUCKETS; index++) {
        copy[place * BLOCK_BUCKETS + index] = resets ? block.getAndSet(index, 0) : block.get(index);
      }
    }
    return Histogram.of(copy);
  }
}
