package dev.partita.monitoring.series;

import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reduces the values of a period to one number. */
public sealed interface Aggregation permits Statistic, ExtendedStatistic {

  /**
   * Parses a name such as {@code Sum} or {@code p99}.
   *
   * @throws ServiceException if CloudWatch has no such statistic
   */
  static Aggregation parse(String name) {
    for (Statistic statistic : Statistic.values()) {
      if (statistic.awsName().equals(name)) {
        return statistic;
      }
    }
    return ExtendedStatistic.parse(name);
  }

  /** Its name on AWS. */
  String awsName();

  /** Its value for a period; NaN if it has none. */
  double of(MetricPoint point);

  /** Its values for the periods that have one. */
  default NavigableMap<Long, Double> ofEach(NavigableMap<Long, MetricPoint> points) {
    NavigableMap<Long, Double> values = new TreeMap<>();
    points.forEach((second, point) -> {
      double value = of(point);
      if (!Double.isNaN(value)) {
        values.put(second, value);
      }
    });
    return values;
  }

  /** Whether enough is recorded of a metric to compute it. */
  default boolean isAvailableFor(Series series) {
    return this instanceof Statistic || series.key().metric().hasHistogram();
  }

  /**
   * Rejects a request that could never return values.
   *
   * @param series null for a metric that DynamoDB does not publish, which has no values on AWS
   *     either
   */
  default void requireAvailableFor(@Nullable Series series) {
    if (series != null && !isAvailableFor(series)) {
      throw new ServiceException(
          Kind.INVALID_COMBINATION,
          "The statistic %s is available only for SuccessfulRequestLatency, not for %s."
              .formatted(awsName(), series.key().metric().awsName()));
    }
  }
}
