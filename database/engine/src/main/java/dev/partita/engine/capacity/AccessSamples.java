package dev.partita.engine.capacity;

import java.util.ArrayList;
import java.util.List;

/**
 * Some of the latest accesses to a partition, spread evenly over time: enough to name its hottest
 * keys and the key that halves its load. Thread-safe; of two accesses at one moment one may be
 * lost.
 */
final class AccessSamples {
  private static final int COUNT = 512;
  private static final int MASK = COUNT - 1;

  /** Between two samples, and up to a tenth more, so that no rhythm hides a key. */
  private static final long PAUSE_NANOS = 10_000_000;

  private static final int JITTER_MASK = (1 << 20) - 1;

  private final Sample[] samples = new Sample[COUNT];
  private volatile int next;
  private volatile long pauseEndsNanos;

  /**
   * An access.
   *
   * @param key the storage key, or what the keys of a query begin with
   * @param units what it cost
   * @param nanos when it was
   */
  record Sample(byte[] key, double units, long nanos) {}

  AccessSamples(long nowNanos) {
    pauseEndsNanos = nowNanos;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // A lost sample does not matter.
  void add(byte[] key, double units, long nowNanos) {
    if (nowNanos - pauseEndsNanos >= 0) {
      pauseEndsNanos = nowNanos + PAUSE_NANOS + (nowNanos & JITTER_MASK);
      samples[next & MASK] = new Sample(key, units, nowNanos);
      next++;
    }
  }

  /** Those after a moment, in no order. */
  List<Sample> since(long nanos) {
    List<Sample> found = new ArrayList<>();
    for (Sample sample : samples) {
      if (sample != null && sample.nanos - nanos > 0) {
        found.add(sample);
      }
    }
    return found;
  }
}
