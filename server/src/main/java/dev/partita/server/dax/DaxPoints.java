package dev.partita.server.dax;

import dev.partita.dax.metrics.DaxMetric;
import dev.partita.monitoring.metric.Metric;
import dev.partita.monitoring.metric.MetricKey;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.metric.TablePoints;
import dev.partita.monitoring.requests.TableRequestPoints;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Converts this node's DAX counters to CloudWatch points for the account, cluster and node. */
final class DaxPoints implements TableRequestPoints.Source {
  private final Supplier<Map<DaxMetric, Long>> counters;
  private final List<String> details;
  private Map<DaxMetric, Long> drained = Map.of();

  DaxPoints(Supplier<Map<DaxMetric, Long>> counters, String cluster, String node) {
    this.counters = counters;
    this.details = List.of("", cluster, cluster + "/" + node);
  }

  @Override
  public synchronized TablePoints points(boolean drains) {
    TablePoints points = new TablePoints();
    Map<DaxMetric, Long> present = counters.get();
    present.forEach((counter, total) -> {
      long value = counter.isGauge() ? total : total - drained.getOrDefault(counter, 0L);
      Metric metric = Objects.requireNonNull(Metric.named(counter.awsName()), counter.awsName());
      for (String detail : details) {
        points.add(new MetricKey(metric, detail), MetricPoint.of((double) value));
      }
    });
    if (drains) {
      drained = present;
    }
    return points;
  }
}
