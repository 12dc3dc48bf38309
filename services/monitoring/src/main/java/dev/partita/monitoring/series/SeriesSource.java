package dev.partita.monitoring.series;

import dev.partita.monitoring.metric.MetricPoint;
import java.util.List;
import java.util.NavigableMap;

/** Metrics to read, as they are at one moment. Times are in seconds since 1970. */
public interface SeriesSource {
  /** The moment. */
  long now();

  /** All metrics that have had values since {@code from}. */
  List<Series> series(long from);

  /**
   * The values of a metric, by the second with which each period begins.
   *
   * @param from the second with which the first period begins
   * @param to a second that is not included
   * @param period its length in seconds
   */
  NavigableMap<Long, MetricPoint> read(Series series, long from, long to, long period);
}
