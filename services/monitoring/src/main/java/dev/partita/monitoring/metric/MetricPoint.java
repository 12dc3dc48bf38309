package dev.partita.monitoring.metric;

import org.jspecify.annotations.Nullable;

/**
 * The values of some time: their sum, how many there were, the least and the greatest.
 *
 * @param histogram of all values; null if some were recorded without one
 */
public record MetricPoint(
    double sum, long count, double least, double most, @Nullable Histogram histogram) {
  /** Of a time in which nothing happened. */
  public static final MetricPoint ZERO = new MetricPoint(0, 0, 0, 0);

  /** A point without a histogram. */
  public MetricPoint(double sum, long count, double least, double most) {
    this(sum, count, least, most, null);
  }

  /** A single value. */
  public static MetricPoint of(double value) {
    return new MetricPoint(value, 1, value, value);
  }

  /** A number of events. */
  public static MetricPoint events(long count) {
    return new MetricPoint(count, count, 1, 1);
  }

  /** Both together. */
  public MetricPoint plus(MetricPoint other) {
    if (count == 0 || other.count == 0) {
      return count == 0 ? other : this;
    }
    return new MetricPoint(
        sum + other.sum,
        count + other.count,
        Math.min(least, other.least),
        Math.max(most, other.most),
        histogram == null || other.histogram == null ? null : histogram.plus(other.histogram));
  }
}
