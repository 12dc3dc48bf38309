package dev.partita.monitoring.expression;

import dev.partita.monitoring.series.Series;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a part of an expression results in. */
sealed interface Value {
  /** As AWS's errors name it. */
  String type();

  record Scalar(double number) implements Value {
    @Override
    public String type() {
      return "Scalar";
    }
  }

  record Text(String text) implements Value {
    @Override
    public String type() {
      return "String";
    }
  }

  /**
   * A time series.
   *
   * @param metric what it was computed from; null if that is not a single metric
   * @param points by the second with which their period begins
   */
  record Line(@Nullable Source metric, NavigableMap<Long, Double> points) implements Value {
    @Override
    public String type() {
      return "TimeSeries";
    }
  }

  /** Several values, as a rule time series. */
  record Many(List<Value> elements) implements Value {
    @Override
    public String type() {
      return elements.stream()
          .map(Value::type)
          .distinct()
          .collect(Collectors.joining(", ", "Array[", "]"));
    }
  }

  /**
   * A metric of the request.
   *
   * @param series null if DynamoDB has no such metric
   * @param period in seconds
   */
  record Source(String label, @Nullable Series series, String statistic, long period) {}
}
