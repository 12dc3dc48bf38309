package dev.partita.monitoring.alarm;

import dev.partita.monitoring.alarm.Alarm.State;
import dev.partita.monitoring.expression.MetricQueries;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.series.SeriesReader;
import dev.partita.monitoring.series.Statistic;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds out the state of an alarm from the latest periods that have ended.
 *
 * <p>Source: AWS, "Using Amazon CloudWatch alarms"; a period without values is "missing" unless the
 * alarm says otherwise.
 */
final class AlarmCheck {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("dd/MM/yy HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Above AWS's limits, which earlier versions did not enforce when they stored an alarm. */
  private static final long WINDOW_SECONDS_MAX = Duration.ofDays(31).toSeconds();

  private static final long PERIODS_MAX = WINDOW_SECONDS_MAX / 60;
  private static final int QUOTED_POINTS_MAX = 20;

  private AlarmCheck() {}

  /** The alarm as it is now; the same one if its state has not changed. */
  static Alarm of(Alarm alarm, SeriesReader reader) {
    Parameters settings = alarm.parameters();
    long periods = settings.integer("EvaluationPeriods");
    long needed = Math.min(periods, settings.integer("DatapointsToAlarm", periods));
    NavigableMap<Long, Double> values = values(settings, reader, periods);
    double threshold = settings.number("Threshold");
    Map<Long, Double> breaching = new TreeMap<>();
    values.forEach((second, value) -> {
      if (alarm.comparison().holds(value, threshold)) {
        breaching.put(second, value);
      }
    });
    long missing = periods - values.size();
    String missingMeans =
        settings.has("TreatMissingData") ? settings.text("TreatMissingData") : "missing";
    if (missing == periods) {
      return switch (missingMeans) {
        case "breaching" -> in(alarm, State.ALARM, noDatapoints(periods, "Breaching"), reader);
        case "notBreaching" -> in(alarm, State.OK, noDatapoints(periods, "NonBreaching"), reader);
        case "ignore" -> alarm;
        default ->
            in(
                alarm,
                State.INSUFFICIENT_DATA,
                "Insufficient Data: " + periods + " datapoints were unknown.",
                reader);
      };
    }
    long count = breaching.size() + (missingMeans.equals("breaching") ? missing : 0);
    boolean isAlarm = count >= needed;
    return in(
        alarm,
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
        reader);
  }

  private static NavigableMap<Long, Double> values(
      Parameters settings, SeriesReader reader, long periods) {
    if (settings.has("Metrics")) {
      MetricQueries queries = new MetricQueries(settings, "Metrics");
      long length = queries.alarmPeriod();
      checkWindow(periods, length);
      long end = reader.now() / length * length;
      return queries.runForAlarm(reader, end - periods * length, end);
    }
    long period = settings.integer("Period");
    checkWindow(periods, period);
    NavigableMap<Long, Double> values = new TreeMap<>();
    Series series = Series.of(settings);
    Statistic statistic =
        settings.has("Statistic") ? Statistic.named(settings.text("Statistic")) : null;
    if (series != null && statistic != null) {
      long end = reader.now() / period * period;
      NavigableMap<Long, MetricPoint> points =
          reader.read(series, end - periods * period, end, period);
      points.forEach((second, point) -> values.put(second, statistic.of(point)));
    }
    return values;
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

  private static Alarm in(Alarm alarm, State state, String reason, SeriesReader reader) {
    return alarm.state() == state
        ? alarm
        : alarm.in(state, reason, Instant.ofEpochSecond(reader.now()));
  }
}
