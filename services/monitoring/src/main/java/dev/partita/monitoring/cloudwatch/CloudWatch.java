package dev.partita.monitoring.cloudwatch;

import dev.partita.engine.metadata.TableCatalog;
import dev.partita.model.permission.Permission;
import dev.partita.monitoring.alarm.Alarms;
import dev.partita.monitoring.expression.MetricQueries;
import dev.partita.monitoring.insights.InsightReports;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.series.Aggregation;
import dev.partita.monitoring.series.ExtendedStatistic;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.series.SeriesReader;
import dev.partita.monitoring.validation.ServiceModel;
import dev.partita.monitoring.wire.MapValue;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import dev.partita.monitoring.wire.ServiceHandler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** The operations of Amazon CloudWatch; docs/use/cloudwatch.md. */
public final class CloudWatch implements ServiceHandler.Service {
  private static final long MINUTE = 60;
  private static final int DATAPOINTS_MAX = 1_440;
  private static final long DATA_MAX = 100_800;

  private final TableCatalog catalog;
  private final Supplier<SeriesReader> readers;
  private final Alarms alarms;
  private final InsightReports insights;
  private final ServiceModel model;

  /**
   * Reads metrics and keeps alarms.
   *
   * @param readers makes a reader for each request
   */
  public CloudWatch(
      TableCatalog catalog,
      Supplier<SeriesReader> readers,
      Alarms alarms,
      InsightReports insights) {
    this.catalog = catalog;
    this.readers = readers;
    this.alarms = alarms;
    this.insights = insights;
    this.model = ServiceModel.cloudWatch(alarms.accountId());
  }

  @Override
  public Map<String, ?> execute(String operation, Parameters request) {
    return execute(operation, request, /* needsDestination= */ false);
  }

  /** The same; with {@code needsDestination}, alarms that could notify nobody are refused. */
  public Map<String, ?> execute(String operation, Parameters request, boolean needsDestination) {
    Parameters parameters = model.validate(operation, request);
    if (needsDestination) {
      alarms.requireDestination(operation, parameters);
    }
    SeriesReader reader = readers.get();
    return switch (operation) {
      case "GetMetricData" -> getMetricData(parameters, reader);
      case "GetMetricStatistics" -> getMetricStatistics(parameters, reader);
      case "ListMetrics" -> listMetrics(parameters, reader);
      default -> {
        Map<String, ?> answer = alarms.execute(operation, parameters);
        yield Objects.requireNonNull(
            answer == null ? insights.execute(operation, parameters) : answer, operation);
      }
    };
  }

  /** What the caller of {@link #execute} must be allowed. May wait. */
  public List<Permission> permissions(String operation, Parameters request) {
    return new CloudWatchPermissions(model, alarms, alarms.identity()).of(operation, request);
  }

  private Map<String, ?> listMetrics(Parameters asked, SeriesReader reader) {
    Map<String, Object> answer = new LinkedHashMap<>(new MetricList(catalog, reader).of(asked));
    if (asked.flag("IncludeLinkedAccounts", false)
        && answer.get("Metrics") instanceof List<?> all) {
      answer.put("OwningAccounts", Collections.nCopies(all.size(), alarms.accountId()));
    }
    return answer;
  }

  /** A time in whole periods, as CloudWatch rounds it. */
  private record Span(long from, long to, long period) {
    static Span of(Parameters parameters, long period) {
      Instant start = parameters.time("StartTime");
      Instant end = parameters.time("EndTime");
      if (!start.isBefore(end)) {
        throw new ServiceException(
            Kind.INVALID_VALUE, "The parameter StartTime must be less than the parameter EndTime.");
      }
      return new Span(
          Math.floorDiv(start.getEpochSecond(), MINUTE) * MINUTE,
          Math.ceilDiv(end.getEpochSecond(), MINUTE) * MINUTE,
          MetricQueries.checkedPeriod(period));
    }

    long datapoints() {
      return Math.ceilDiv(to - from, period);
    }
  }

  private static Map<String, ?> getMetricStatistics(Parameters asked, SeriesReader reader) {
    Series series = Series.of(asked, asked.optionalText("Unit"));
    Span span = Span.of(asked, asked.integer("Period"));
    if (span.datapoints() > DATAPOINTS_MAX) {
      throw new ServiceException(
          Kind.INVALID_COMBINATION,
          ("You have requested up to %,d datapoints, which exceeds the limit of %,d. You may reduce"
                  + " the datapoints requested by increasing Period, or decreasing the time range.")
              .formatted(span.datapoints(), DATAPOINTS_MAX));
    }
    List<Aggregation> statistics =
        asked.texts("Statistics").stream().map(Aggregation::parse).toList();
    List<ExtendedStatistic> extended =
        asked.texts("ExtendedStatistics").stream().map(ExtendedStatistic::parse).toList();
    if (statistics.isEmpty() && extended.isEmpty()) {
      throw new ServiceException(
          Kind.MISSING, "Must specify either Statistics or ExtendedStatistics");
    }
    extended.forEach(statistic -> statistic.requireAvailableFor(series));
    List<Map<String, Object>> datapoints = new ArrayList<>();
    if (series != null) {
      reader
          .read(series, span.from, span.to, span.period)
          .forEach((second, point) -> {
            Map<String, Object> datapoint = values(statistics, point);
            Map<String, Object> extendedValues = values(extended, point);
            if (!extendedValues.isEmpty()) {
              datapoint.put("ExtendedStatistics", new MapValue(extendedValues));
            }
            if (!datapoint.isEmpty()) {
              datapoint.put("Timestamp", Instant.ofEpochSecond(second));
              datapoint.put("Unit", series.key().metric().unit());
              datapoints.add(datapoint);
            }
          });
    }
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("Label", asked.text("MetricName"));
    answer.put("Datapoints", datapoints);
    return answer;
  }

  private static Map<String, Object> values(
      List<? extends Aggregation> statistics, MetricPoint point) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (Aggregation statistic : statistics) {
      double value = statistic.of(point);
      if (!Double.isNaN(value)) {
        values.put(statistic.awsName(), value);
      }
    }
    return values;
  }

  private static Map<String, ?> getMetricData(Parameters asked, SeriesReader reader) {
    MetricQueries queries = new MetricQueries(asked, "MetricDataQueries");
    Span span = Span.of(asked, MINUTE);
    boolean isAscending = "TimestampAscending".equals(asked.optionalText("ScanBy"));
    long room = Math.clamp(asked.integer("MaxDatapoints", DATA_MAX), 1, DATA_MAX);
    if (asked.has("NextToken") && !asked.text("NextToken").matches("\\d{1,9}")) {
      throw new ServiceException(Kind.INVALID_TOKEN, "The NextToken is not valid.");
    }
    long token = asked.integer("NextToken", 0);
    long skipped = token;
    List<Map<String, Object>> results = new ArrayList<>();
    Map<String, Object> answer = new LinkedHashMap<>();
    for (MetricQueries.Result result : queries.run(reader, span.from, span.to)) {
      int size = result.points().size();
      if (skipped > 0 && skipped >= size) {
        skipped -= size;
        continue;
      } else if (room == 0) {
        answer.put("NextToken", Long.toString(token));
        break;
      }
      List<Map.Entry<Long, Double>> page =
          (isAscending ? result.points() : result.points().descendingMap())
              .entrySet().stream().skip(skipped).limit(room).toList();
      boolean isWhole = skipped + page.size() == size;
      results.add(
          Map.of(
              "Id", result.id(),
              "Label", result.label(),
              "Timestamps",
                  page.stream().map(point -> Instant.ofEpochSecond(point.getKey())).toList(),
              "Values", page.stream().map(Map.Entry::getValue).toList(),
              "StatusCode", isWhole ? "Complete" : "PartialData"));
      skipped = 0;
      room -= page.size();
      token += page.size();
      if (!isWhole) {
        answer.put("NextToken", Long.toString(token));
        break;
      }
    }
    answer.put("MetricDataResults", results);
    answer.put("Messages", List.of());
    return answer;
  }
}
