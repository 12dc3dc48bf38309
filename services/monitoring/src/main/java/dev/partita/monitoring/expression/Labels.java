package dev.partita.monitoring.expression;

import dev.partita.monitoring.expression.Value.Line;
import dev.partita.monitoring.expression.Value.Source;
import dev.partita.monitoring.series.Series;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names time series.
 *
 * <p>Source: AWS, "Using dynamic labels".
 */
final class Labels {
  private static final Pattern DYNAMIC =
      Pattern.compile("\\$\\{(?:PROP\\(['\"]([^'\"]+)['\"]\\)|([A-Z_]+))\\}");

  /** Longer labels are truncated: each placeholder can expand to another long text. */
  private static final int LENGTH_MAX = 1_024;

  private Labels() {}

  private static String truncate(String text) {
    return text.substring(0, Math.min(text.length(), LENGTH_MAX));
  }

  /** The label of the only result of a query. */
  static String ofOne(MetricQueries.Query query, Line line, ZoneOffset zone) {
    String own = query.metric() == null ? query.id() : query.metric().label();
    return query.label() == null ? own : dynamic(query.label(), own, line, zone);
  }

  /** The label of one of several results: that of the expression before that of the metric. */
  static String ofSeveral(MetricQueries.Query query, Line line, ZoneOffset zone) {
    String own = line.metric() == null ? query.id() : line.metric().label();
    String label = query.label();
    if (label == null) {
      return own;
    }
    return DYNAMIC.matcher(label).find()
        ? dynamic(label, own, line, zone)
        : truncate((label + " " + own).strip());
  }

  private static String dynamic(String label, String own, Line line, ZoneOffset zone) {
    String expanded =
        DYNAMIC
            .matcher(truncate(label))
            .replaceAll(part -> {
              String value =
                  part.group(1) != null
                      ? property(part.group(1), line.metric())
                      : part.group(2).equals("LABEL") ? own : live(part.group(2), line, zone);
              return Matcher.quoteReplacement(value == null ? part.group() : truncate(value));
            });
    return truncate(expanded);
  }

  private static @Nullable String property(String name, @Nullable Source metric) {
    Series series = metric == null ? null : metric.series();
    if (metric == null || series == null) {
      return null;
    }
    return switch (name) {
      case "MetricName" -> series.key().metric().awsName();
      case "Namespace" -> series.namespace();
      case "Stat" -> metric.statistic();
      case "Period" -> Long.toString(metric.period());
      default -> name.startsWith("Dim.") ? series.dimensionValues().get(name.substring(4)) : null;
    };
  }

  /** A figure of the values themselves; null if there is none with this name. */
  private static @Nullable String live(String name, Line line, ZoneOffset zone) {
    Collection<Double> values = line.points().values();
    Map.Entry<Long, Double> first = line.points().firstEntry();
    Map.Entry<Long, Double> last = line.points().lastEntry();
    if (first == null || last == null) {
      return "-";
    }
    return switch (name) {
      case "FIRST" -> text(first.getValue());
      case "LAST" -> text(last.getValue());
      case "FIRST_TIME" -> time(first, zone);
      case "LAST_TIME" -> time(last, zone);
      case "MIN_TIME" ->
          time(Collections.min(line.points().entrySet(), Map.Entry.comparingByValue()), zone);
      case "MAX_TIME" ->
          time(Collections.max(line.points().entrySet(), Map.Entry.comparingByValue()), zone);
      default ->
          Arrays.stream(Folding.values()).anyMatch(folding -> folding.name().equals(name))
              ? text(Folding.valueOf(name).of(values, values.size()))
              : null;
    };
  }

  private static String time(Map.Entry<Long, Double> point, ZoneOffset zone) {
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
        Instant.ofEpochSecond(point.getKey()).atOffset(zone));
  }

  private static String text(double number) {
    return number == Math.rint(number) && Math.abs(number) < 1e15
        ? Long.toString((long) number)
        : Double.toString(number);
  }
}
