package dev.partita.monitoring.series;

import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.wire.ServiceException;
import org.jspecify.annotations.Nullable;

/** What can be computed of the values of a period. */
public enum Statistic implements Aggregation {
  SUM("Sum"),
  SAMPLE_COUNT("SampleCount"),
  AVERAGE("Average"),
  MINIMUM("Minimum"),
  MAXIMUM("Maximum");

  private final String awsName;

  Statistic(String awsName) {
    this.awsName = awsName;
  }

  @Override
  public String awsName() {
    return awsName;
  }

  /**
   * The statistic with a name; null for a percentile or another that needs every single value.
   *
   * @throws ServiceException if there is none
   */
  public static @Nullable Statistic named(String name) {
    return Aggregation.parse(name) instanceof Statistic statistic ? statistic : null;
  }

  @Override
  public double of(MetricPoint point) {
    return switch (this) {
      case SUM -> point.sum();
      case SAMPLE_COUNT -> point.count();
      case AVERAGE -> point.count() == 0 ? 0 : point.sum() / point.count();
      case MINIMUM -> point.least();
      case MAXIMUM -> point.most();
    };
  }
}
