package dev.partita.dax.metrics;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** The value of each metric. Thread-safe. */
public final class DaxCounters {
  private final LongAdder[] values = new LongAdder[DaxMetric.values().length];

  /** All values start at zero. */
  public DaxCounters() {
    Arrays.setAll(values, _ -> new LongAdder());
  }

  /** Adds one. */
  public void increment(DaxMetric metric) {
    add(metric, 1);
  }

  /** Adds an amount, which is negative if a gauge falls. */
  @SuppressWarnings("EnumOrdinal")
  public void add(DaxMetric metric, long amount) {
    values[metric.ordinal()].add(amount);
  }

  /** The current values, in a map that the caller owns. */
  @SuppressWarnings("EnumOrdinal")
  public Map<DaxMetric, Long> snapshot() {
    Map<DaxMetric, Long> snapshot = new EnumMap<>(DaxMetric.class);
    for (DaxMetric metric : DaxMetric.values()) {
      snapshot.put(metric, values[metric.ordinal()].sum());
    }
    return snapshot;
  }
}
