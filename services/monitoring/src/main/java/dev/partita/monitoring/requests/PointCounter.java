package dev.partita.monitoring.requests;

import dev.partita.monitoring.metric.HistogramRecorder;
import dev.partita.monitoring.metric.MetricKey;
import dev.partita.monitoring.metric.MetricPoint;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Adds up values from many threads. */
final class PointCounter {
  private final DoubleAdder sum = new DoubleAdder();
  private final LongAdder count = new LongAdder();
  private final DoubleAccumulator least =
      new DoubleAccumulator(Math::min, Double.POSITIVE_INFINITY);
  private final DoubleAccumulator most = new DoubleAccumulator(Math::max, 0);
  private final @Nullable HistogramRecorder histogram;

  PointCounter(MetricKey key) {
    histogram = key.metric().hasHistogram() ? new HistogramRecorder() : null;
  }

  void add(double value) {
    if (histogram != null) {
      histogram.add(value);
    }
    sum.add(value);
    count.increment();
    least.accumulate(value);
    most.accumulate(value);
  }

  boolean isEmpty() {
    return count.sum() == 0;
  }

  /**
   * The values since the last drain. What is added meanwhile may be counted in part.
   *
   * @param drains whether the next call begins at zero
   */
  MetricPoint point(boolean drains) {
    long values = drains ? count.sumThenReset() : count.sum();
    return values == 0
        ? MetricPoint.ZERO
        : new MetricPoint(
            drains ? sum.sumThenReset() : sum.sum(),
            values,
            drains ? least.getThenReset() : least.get(),
            drains ? most.getThenReset() : most.get(),
            histogram == null ? null : histogram.snapshot(drains));
  }
}
