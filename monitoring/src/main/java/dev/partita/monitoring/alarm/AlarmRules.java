package dev.partita.monitoring.alarm;

import dev.partita.monitoring.expression.MetricQueries;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates PutMetricAlarm requests.
 *
 * <p>Source: the CloudWatch model in botocore 1.43.
 */
final class AlarmRules {
  private static final int NAME_LENGTH_MAX = 255;
  private static final int TEXT_LENGTH_MAX = 1_024;
  private static final int ACTIONS_MAX = 5;
  private static final int DIMENSIONS_MAX = 30;
  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;
  private static final String UNITS =
      "Seconds|(Micro|Milli)seconds|Percent|None|"
          + "(Count|Bytes|Bits|(Kilo|Mega|Giga|Tera)(bytes|bits))(/Second)?";
  private static final String EXTENDED =
      "(?i)IQM|(p|tm|tc|ts|wm)(100|\\d\\d?(\\.\\d{1,10})?)|"
          + "(PR|TM|TC|TS|WM)\\([-\\d.%]{0,30}:[-\\d.%]{0,30}\\)";

  private AlarmRules() {}

  /** Throws a {@link ServiceException} if AWS would reject the request. */
  static void check(Parameters alarm) {
    for (String name : List.of("AlarmName", "MetricName", "Namespace")) {
      checkLength(name, alarm.optionalText(name), 1, NAME_LENGTH_MAX);
    }
    checkLength("AlarmDescription", alarm.optionalText("AlarmDescription"), 0, TEXT_LENGTH_MAX);
    for (String name : List.of("OKActions", "AlarmActions", "InsufficientDataActions")) {
      checkSize(name, alarm.texts(name), ACTIONS_MAX);
      alarm.texts(name).forEach(action -> checkLength(name, action, 1, TEXT_LENGTH_MAX));
    }
    checkValue(alarm, "TreatMissingData", "breaching|notBreaching|ignore|missing");
    checkValue(alarm, "EvaluateLowSampleCountPercentile", "evaluate|ignore");
    require(Double.isFinite(alarm.number("Threshold")), "Threshold must be a finite number");
    long periods = alarm.integer("EvaluationPeriods");
    require(
        alarm.integer("DatapointsToAlarm", periods) <= periods,
        "DatapointsToAlarm must be less than or equal to EvaluationPeriods");
    long period = alarm.has("Metrics") ? checkQueries(alarm) : checkMetric(alarm);
    long secondsMax = period < HOUR ? DAY : 7 * DAY;
    require(
        periods <= secondsMax / period,
        "Metrics cannot be checked across more than a %s (EvaluationPeriods * Period must be <= %d)"
            .formatted(period < HOUR ? "day" : "week", secondsMax));
  }

  /** Returns the period. */
  private static long checkQueries(Parameters alarm) {
    for (String name : List.of("Namespace", "Period", "Unit", "Statistic", "ExtendedStatistic")) {
      require(!alarm.has(name), name + " must not be set if Metrics is set");
    }
    require(
        alarm.structures("Dimensions").isEmpty(), "Dimensions must not be set if Metrics is set");
    MetricQueries queries = new MetricQueries(alarm, "Metrics");
    queries.checkForAlarm();
    return queries.alarmPeriod();
  }

  /** Returns the period. */
  private static long checkMetric(Parameters alarm) {
    require(
        !alarm.has("Statistic") || !alarm.has("ExtendedStatistic"),
        "Statistic and ExtendedStatistic cannot be used together");
    checkValue(alarm, "Statistic", "SampleCount|Average|Sum|Minimum|Maximum");
    checkValue(alarm, "ExtendedStatistic", EXTENDED);
    checkValue(alarm, "Unit", UNITS);
    checkSize("Dimensions", alarm.structures("Dimensions"), DIMENSIONS_MAX);
    for (Parameters dimension : alarm.structures("Dimensions")) {
      checkLength("Dimensions.Name", dimension.text("Name"), 1, NAME_LENGTH_MAX);
      checkLength("Dimensions.Value", dimension.text("Value"), 1, TEXT_LENGTH_MAX);
    }
    long period = alarm.integer("Period");
    require(
        period > 0 && period % (period <= 30 ? 10 : 60) == 0,
        "Period must be 10, 20, 30 or a multiple of 60");
    return period;
  }

  static void checkLength(String name, @Nullable String value, int min, int max) {
    require(
        value == null || (value.length() >= min && value.length() <= max),
        "%s must have %d to %d characters".formatted(name, min, max));
  }

  private static void checkSize(String name, List<?> values, int max) {
    require(values.size() <= max, "%s must have at most %d members".formatted(name, max));
  }

  private static void checkValue(Parameters alarm, String name, String pattern) {
    String value = alarm.optionalText(name);
    require(
        value == null || value.matches(pattern),
        "The value %s for parameter %s is not supported".formatted(value, name));
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new ServiceException(Kind.WRONG_QUERY, message);
    }
  }
}
