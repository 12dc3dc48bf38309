package dev.partita.monitoring.series;

import dev.partita.base.Clock;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.Throughput;
import dev.partita.monitoring.history.CountedMinute;
import dev.partita.monitoring.history.MetricHistory;
import dev.partita.monitoring.history.MetricRecorder;
import dev.partita.monitoring.history.ThroughputSettings;
import dev.partita.monitoring.metric.Metric;
import dev.partita.monitoring.metric.MetricKey;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.metric.TablePoints;
import dev.partita.monitoring.requests.TableRequestPoints;
import dev.partita.monitoring.wire.ServiceException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads metrics for one request, each table once if it can. Waits for the history. */
public final class SeriesReader implements SeriesSource {
  private static final long MILLIS = 1_000;
  private static final long MINUTE = 60;

  /** Some ten megabytes. Beyond it, tables are read again. */
  private static final long POINTS_HELD_MAX = 200_000;

  /** A point with a typical histogram takes the memory of this many others. */
  private static final long HISTOGRAM_WEIGHT = 4;

  /** The minutes in CloudWatch's retention of 455 days. */
  private static final long FILLED_POINTS_MAX = 455 * 24 * 60;

  private final TableCatalog catalog;
  private final MetricHistory history;
  private final MetricRecorder recorder;
  private final long now;

  /** By the name of the table and the range. */
  private final Map<Range, NavigableMap<Long, TablePoints>> tables = new HashMap<>();

  private long pointsHeld;

  private record Range(String table, long from, long to) {}

  /** A reader of what is known now. */
  public SeriesReader(
      TableCatalog catalog, MetricHistory history, MetricRecorder recorder, Clock clock) {
    this.catalog = catalog;
    this.history = history;
    this.recorder = recorder;
    this.now = clock.wallMillis() / MILLIS;
  }

  @Override
  public long now() {
    return now;
  }

  /** All values of a table in a time, by the second with which their period begins. */
  private NavigableMap<Long, TablePoints> table(String table, long from, long to) {
    Range range = new Range(table, from, to);
    NavigableMap<Long, TablePoints> known = tables.get(range);
    if (known != null) {
      return known;
    }
    // Before the history is read: what is kept meanwhile is not counted twice.
    List<CountedMinute> unkept = recorder.unkept(table);
    NavigableMap<Long, TablePoints> read = history.read(table, from, to, now, unkept).join();
    long size =
        read.values().stream()
            .flatMap(points -> points.points().values().stream())
            .mapToLong(point -> point.histogram() == null ? 1 : HISTOGRAM_WEIGHT)
            .sum();
    if (pointsHeld + size > POINTS_HELD_MAX) {
      tables.clear();
      pointsHeld = 0;
    }
    pointsHeld += size;
    tables.put(range, read);
    return read;
  }

  @Override
  public List<Series> series(long from) {
    List<Series> all = new ArrayList<>(series(TableRequestPoints.ACCOUNT, from));
    all.addAll(series(TableRequestPoints.DAX, from));
    catalog.tables().keySet().forEach(table -> all.addAll(series(table, from)));
    return all;
  }

  /** The metrics of a table that have had values since {@code from}. */
  public List<Series> series(String table, long from) {
    Set<MetricKey> keys = new HashSet<>(always(table));
    table(table, from, now + 1).values().forEach(points -> keys.addAll(points.points().keySet()));
    return keys.stream()
        .sorted(Comparator.comparing(MetricKey::metric).thenComparing(MetricKey::detail))
        .map(key -> new Series(table, key))
        .toList();
  }

  /** What has values also of tables that nobody uses. */
  private List<MetricKey> always(String name) {
    List<MetricKey> keys = new ArrayList<>();
    if (name.equals(TableRequestPoints.ACCOUNT)) {
      ThroughputSettings.ofAccount(catalog, recorder.tableUnitsMax())
          .keySet()
          .forEach(metric -> keys.add(new MetricKey(metric, "")));
    }
    TableDescriptor table = catalog.find(name);
    if (table != null) {
      for (Throughput throughput : Throughput.allOf(table)) {
        String detail = throughput.index() == null ? "" : throughput.index().name();
        keys.add(new MetricKey(Metric.CONSUMED_READ, detail));
        keys.add(new MetricKey(Metric.CONSUMED_WRITE, detail));
        ThroughputSettings.of(throughput)
            .keySet()
            .forEach(metric -> keys.add(new MetricKey(metric, detail)));
      }
    }
    return keys;
  }

  @Override
  public NavigableMap<Long, MetricPoint> read(Series series, long from, long to, long period) {
    NavigableMap<Long, MetricPoint> values = new TreeMap<>();
    table(series.table(), from, to)
        .forEach((second, points) -> {
          MetricPoint point = points.points().get(series.key());
          if (point != null) {
            values.merge(from + (second - from) / period * period, point, MetricPoint::plus);
          }
        });
    TableDescriptor table = catalog.find(series.table());
    boolean isOfAccount = series.table().equals(TableRequestPoints.ACCOUNT);
    if (isOfAccount || (table != null && exists(table, series))) {
      long created = table == null ? 0 : table.created() / MILLIS / MINUTE * MINUTE;
      long first = Math.max(from, created);
      fill(series, table, values, from + (first - from) / period * period, to, period);
    }
    return values;
  }

  private static boolean exists(TableDescriptor table, Series series) {
    String detail = series.key().detail();
    return detail.isEmpty() || table.index(detail) instanceof GlobalIndex;
  }

  /** Gives periods without a record the value that they had nevertheless. */
  private void fill(
      Series series,
      @Nullable TableDescriptor table,
      NavigableMap<Long, MetricPoint> values,
      long first,
      long to,
      long period) {
    MetricPoint last = null;
    if (series.key().metric().isSetting()) {
      last = values.isEmpty() ? setting(series, table) : single(values.firstEntry().getValue());
      if (last == null) {
        return;
      }
    } else if (series.key().metric().isZeroWhenIdle()) {
      last = MetricPoint.ZERO;
    } else {
      return;
    }
    if ((Math.min(to, now) - first) / period > FILLED_POINTS_MAX) {
      throw new ServiceException(
          ServiceException.Kind.WRONG_QUERY, "Too many datapoints: decrease the time range");
    }
    for (long second = first; second < Math.min(to, now); second += period) {
      MetricPoint present = values.putIfAbsent(second, last);
      if (present != null && series.key().metric().isSetting()) {
        last = single(present);
      }
    }
  }

  /** The last of several equal settings. */
  private static MetricPoint single(MetricPoint point) {
    return MetricPoint.of(point.most());
  }

  private @Nullable MetricPoint setting(Series series, @Nullable TableDescriptor table) {
    Map<Metric, Double> settings;
    if (table == null) {
      settings = ThroughputSettings.ofAccount(catalog, recorder.tableUnitsMax());
    } else {
      settings =
          ThroughputSettings.of(
              table.index(series.key().detail()) instanceof GlobalIndex index
                  ? Throughput.of(index)
                  : Throughput.of(table.settings()));
    }
    Double value = settings.get(series.key().metric());
    return value == null ? null : MetricPoint.of(value);
  }
}
