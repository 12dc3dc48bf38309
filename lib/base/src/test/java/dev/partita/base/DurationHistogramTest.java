package dev.partita.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.DurationHistogram.Bucket;
import java.util.List;
import org.junit.jupiter.api.Test;

class DurationHistogramTest {
  private final DurationHistogram histogram = new DurationHistogram();

  private long countUpTo(long micros) {
    return histogram.buckets().stream()
        .filter(bucket -> bucket.micros() == micros)
        .mapToLong(Bucket::count)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aBucketHoldsAllDurationsUpToItsBound() {
    histogram.add(0);
    histogram.add(1_000_000);
    histogram.add(1_000_001);
    histogram.add(60_000_000_000L);
    assertEquals(1, countUpTo(500));
    assertEquals(2, countUpTo(1_000));
    assertEquals(3, countUpTo(2_500));
    assertEquals(3, countUpTo(10_000_000));
    assertEquals(4, countUpTo(Long.MAX_VALUE));
    assertEquals(60_002_000_001L, histogram.totalNanos());
  }

  @Test
  void boundsAscendAndTheLastBucketCountsAll() {
    List<Long> bounds = histogram.buckets().stream().map(Bucket::micros).toList();
    assertEquals(bounds.stream().sorted().distinct().toList(), bounds);
    assertEquals(Long.MAX_VALUE, bounds.getLast());
  }
}
