package dev.partita.monitoring.metric;

import java.util.concurrent.atomic.AtomicIntegerArray;

/** Collects the {@link Histogram} of one minute from many threads, in 1.5 KB. */
public final class HistogramRecorder {
  private final AtomicIntegerArray counts = new AtomicIntegerArray(Histogram.BUCKETS);

  /** Records a value with one atomic increment and no allocation. */
  public void add(double value) {
    counts.incrementAndGet(Histogram.bucketOf(value));
  }

  /**
   * The values since the last reset. A concurrent value is in this snapshot or the next.
   *
   * @param resets whether the next snapshot begins empty
   */
  public Histogram snapshot(boolean resets) {
    long[] copy = new long[Histogram.BUCKETS];
    for (int bucket = 0; bucket < copy.length; bucket++) {
      copy[bucket] = resets ? counts.getAndSet(bucket, 0) : counts.get(bucket);
    }
    return Histogram.of(copy);
  }
}
