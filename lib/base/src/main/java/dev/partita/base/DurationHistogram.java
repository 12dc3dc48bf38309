package dev.partita.base;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Counts durations by their length, for metrics. Thread-safe; adding costs two additions. */
public final class DurationHistogram {
  private static final long[] BOUNDS_MICROS = {
    100,
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    25_000,
    50_000,
    100_000,
    250_000,
    500_000,
    1_000_000,
    2_500_000,
    5_000_000,
    10_000_000
  };

  private static final long NANOS_PER_MICRO = 1_000;

  /** For each bound the durations up to it and above the bound before; then the longer ones. */
  private final LongAdder[] counts = new LongAdder[BOUNDS_MICROS.length + 1];

  private final LongAdder totalNanos = new LongAdder();

  /**
   * The durations that are not above a bound.
   *
   * @param micros the bound; {@link Long#MAX_VALUE} for all durations
   */
  public record Bucket(long micros, long count) {}

  /** A histogram without durations. */
  public DurationHistogram() {
    for (int place = 0; place < counts.length; place++) {
      counts[place] = new LongAdder();
    }
  }

  /** Adds a duration. */
  public void add(long nanos) {
    int place = 0;
    while (place < BOUNDS_MICROS.length && nanos > BOUNDS_MICROS[place] * NANOS_PER_MICRO) {
      place++;
    }
    counts[place].increment();
    totalNanos.add(nanos);
  }

  /** The number of durations up to each bound, in ascending order. The last one counts all. */
  public List<Bucket> buckets() {
    List<Bucket> buckets = new ArrayList<>(counts.length);
    long count = 0;
    for (int place = 0; place < counts.length; place++) {
      count += counts[place].sum();
      buckets.add(
          new Bucket(place < BOUNDS_MICROS.length ? BOUNDS_MICROS[place] : Long.MAX_VALUE, count));
    }
    return buckets;
  }

  /** The sum of all durations. */
  public long totalNanos() {
    return totalNanos.sum();
  }
}
