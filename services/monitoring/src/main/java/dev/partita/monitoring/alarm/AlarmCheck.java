package dev.partita.monitoring.alarm;

import dev.partita.monitoring.alarm.Alarm.State;
import dev.partita.monitoring.expression.MetricQueries;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.series.Aggregation;
import dev.partita.monitoring.series.ExtendedStatistic;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.series.SeriesSource;
import dev.partita.monitoring.series.Statistic;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out the state of an alarm from the latest periods, in a window that slides by minutes.
 *
 * <p>Source: AWS, "Using Amazon CloudWatch alarms". By default, an alarm on a metric of DynamoDB
 * keeps its state while there is no data.
 */
final class AlarmCheck {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("dd/MM/yy HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Above AWS's limits, which earlier versions did not enforce when they stored an alarm. */
  private static final long WINDOW_SECONDS_MAX = Duration.ofDays(31).toSeconds();

  private static final long PERIODS_MAX = WINDOW_SECONDS_MAX / 60;
  private static final int QUOTED_POINTS_MAX = 20;
  private static final long MINUTE = 60;

  private final Alarm alarm;
  private final Parameters settings;
  private final SeriesSource source;
  private final long periods;

  /** What was read, for StateReasonData. */
  private final Map<String, Object> data = new LinkedHashMap<>();

  private NavigableMap<Long, MetricPoint> points = new TreeMap<>();

  private AlarmCheck(Alarm alarm, SeriesSource source) {
    this.alarm = alarm;
    this.settings = alarm.parameters();
    this.source = source;
    this.periods = settings.integer("EvaluationPeriods");
  }

  /** The alarm as it is now; the same one if its state has not changed. */
  static Alarm of(Alarm alarm, SeriesSource source) {
    return new AlarmCheck(alarm, source).run();
  }

  private Alarm run() {
    NavigableMap<Long, Double> values = values();
    if (values == null) {
      return alarm;
    }
    long needed = Math.min(periods, settings.integer("DatapointsToAlarm", periods));
    double threshold = settings.number("Threshold");
    Map<Long, Double> breaching = new TreeMap<>();
    values.forEach((second, value) -> {
      if (alarm.comparison().holds(value, threshold)) {
        breaching.put(second, value);
      }
    });
    long missing = periods - values.size();
    String missingMeans = missingMeans();
    if (missing == periods) {
      return switch (missingMeans) {
        case "breaching" -> in(State.ALARM, noDatapoints(periods, "Breaching"), values);
        case "notBreaching" -> in(State.OK, noDatapoints(periods, "NonBreaching"), values);
        case "ignore" -> alarm;
        default ->
            in(
                State.INSUFFICIENT_DATA,
                "Insufficient Data: " + periods + " datapoints were unknown.",
                values);
      };
    }
    long count = breaching.size() + (missingMeans.equals("breaching") ? missing : 0);
    boolean isAlarm = count >= needed;
    return in(
        isAlarm ? State.ALARM : State.OK,
        ("Threshold Crossed: %d out of the last %d datapoints %s %s %s the threshold (%s) (minimum"
                + " %d datapoint%s for %s transition).")
            .formatted(
                isAlarm ? count : values.size() - breaching.size(),
                periods,
                text(isAlarm ? breaching : values),
                isAlarm ? (count == 1 ? "was" : "were") : "was not",
                alarm.comparison().text(),
                threshold,
                needed,
                needed == 1 ? "" : "s",
                isAlarm ? "OK -> ALARM" : "ALARM -> OK"),
        values);
  }

  private String missingMeans() {
    if (settings.has("TreatMissingData")) {
      return settings.text("TreatMissingData");
    }
    boolean isOfDynamoDb =
        Series.NAMESPACE.equals(settings.optionalText("Namespace"))
            || settings.structures("Metrics").stream()
                .filter(query -> query.has("MetricStat"))
                .map(query -> query.structure("MetricStat").structure("Metric"))
                .anyMatch(metric -> Series.NAMESPACE.equals(metric.optionalText("Namespace")));
    return isOfDynamoDb ? "ignore" : "missing";
  }

  /** The datapoints of the window; null if the alarm must keep its state. */
  private @Nullable NavigableMap<Long, Double> values() {
    if (!settings.has("Metrics")) {
      return values(
          settings, settings, settings.has("Statistic") ? "Statistic" : "ExtendedStatistic");
    }
    MetricQueries queries = new MetricQueries(settings, "Metrics");
    for (Parameters query : settings.structures("Metrics")) {
      if (query.has("MetricStat") && query.flag("ReturnData", true)) {
        Parameters stat = query.structure("MetricStat");
        return values(stat.structure("Metric"), stat, "Stat");
      }
    }
    long period = queries.alarmPeriod();
    long start = windowStart(period);
    return queries.runForAlarm(source, start, start + periods * period);
  }

  /** The datapoints of one metric; {@code stat} has its period, unit and statistic. */
  private @Nullable NavigableMap<Long, Double> values(
      Parameters metric, Parameters stat, String statisticMember) {
    long period = stat.integer("Period");
    long start = windowStart(period);
    Series series = Series.of(metric, stat.optionalText("Unit"));
    Aggregation statistic = Aggregation.parse(stat.text(statisticMember));
    statistic.requireAvailableFor(series);
    data.put("statistic", statistic.awsName());
    if (series != null) {
      points = source.read(series, start, start + periods * period, period);
    }
    if (statistic instanceof ExtendedStatistic percentile
        && "ignore".equals(settings.optionalText("EvaluateLowSampleCountPercentile"))
        && !points.isEmpty()) {
      if (percentile.hasTooFewSamples(points.lastEntry().getValue())) {
        return null;
      }
      points.values().removeIf(percentile::hasTooFewSamples);
    }
    return statistic.ofEach(points);
  }

  private long windowStart(long period) {
    checkWindow(periods, period);
    data.put("period", period);
    long step = Math.min(period, MINUTE);
    return source.now() / step * step - periods * period;
  }

  private static void checkWindow(long periods, long period) {
    if (periods > Math.min(PERIODS_MAX, WINDOW_SECONDS_MAX / period)) {
      throw new ServiceException(
          ServiceException.Kind.WRONG_QUERY, "EvaluationPeriods * Period is too large");
    }
  }

  private static String noDatapoints(long periods, String meaning) {
    return ("Threshold Crossed: no datapoints were received for %d period%s and %d missing"
            + " datapoint%s treated as [%s].")
        .formatted(
            periods, periods == 1 ? "" : "s", periods, periods == 1 ? " was" : "s were", meaning);
  }

  private static String text(Map<Long, Double> values) {
    return values.entrySet().stream()
        .skip(Math.max(0, values.size() - QUOTED_POINTS_MAX))
        .map(value ->
            value.getValue() + " (" + TIME.format(Instant.ofEpochSecond(value.getKey())) + ")")
        .toList()
        .toString();
  }

  private Alarm in(State state, String reason, NavigableMap<Long, Double> values) {
    if (alarm.state() == state) {
      return alarm;
    }
    Instant now = Instant.ofEpochSecond(source.now());
    List<Map.Entry<Long, Double>> latest =
        values.descendingMap().entrySet().stream().limit(QUOTED_POINTS_MAX).toList();
    data.put("version", "1.0");
    data.put("queryDate", AlarmJson.time(now));
    data.put("recentDatapoints", latest.reversed().stream().map(Map.Entry::getValue).toList());
    data.put("threshold", settings.number("Threshold"));
    data.put("evaluatedDatapoints", latest.stream().map(this::describe).toList());
    return alarm.in(state, reason, AlarmJson.write(data), now);
  }

  private Map<String, Object> describe(Map.Entry<Long, Double> value) {
    MetricPoint point = points.get(value.getKey());
    Map<String, Object> datapoint = new LinkedHashMap<>();
    datapoint.put("timestamp", AlarmJson.time(Instant.ofEpochSecond(value.getKey())));
    datapoint.put("sampleCount", point == null ? null : Statistic.SAMPLE_COUNT.of(point));
    datapoint.put("value", value.getValue());
    return datapoint;
  }
}
