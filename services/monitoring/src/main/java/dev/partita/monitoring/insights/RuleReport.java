package dev.partita.monitoring.insights;

import dev.partita.monitoring.insights.InsightRecorder.Minute;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.datasketches.hll.HllSketch;
import org.apache.datasketches.hll.HllUnion;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds one response of GetInsightRuleReport within a limit of heap. It reads the minutes twice:
 * for the totals and the top contributors, then for their datapoints.
 */
final class RuleReport {
  private static final Logger LOGGER = LoggerFactory.getLogger(RuleReport.class);
  private static final int CONTRIBUTORS = 10;
  private static final int CONTRIBUTORS_MAX = 100;
  private static final int LOG_REGISTERS = 10;

  /** A contributor's datapoint, also as part of the encoded response. */
  private static final int DATAPOINT_BYTES = 300;

  /** Each of the two tallies gets one part in this many of the heap. */
  private static final int TALLY_SHARE = 4;

  /** Passes the minutes from {@code from} until before {@code to} in the order of time. */
  interface Minutes {
    void visit(long from, long to, Consumer<Minute> visitor);
  }

  private final long period;
  private final long start;
  private final long end;
  private final int count;
  private final boolean isByMost;
  private final List<String> metrics;
  private final long bytesMax;
  private final HllUnion unique = new HllUnion(LOG_REGISTERS);
  private final List<Map<String, Object>> metricDatapoints = new ArrayList<>();

  /** Of all periods, if contributors are ordered by their sums. */
  private final KeyTally sums;

  /** Otherwise the largest values that keys had in a period. */
  private final Map<List<String>, Double> peaks = new HashMap<>();

  private @Nullable Period present;
  private double sum;
  private long datapoints;
  private boolean isLimited;

  /** The totals of the period that is being read. */
  private final class Period {
    final long second;
    final HllUnion unique = new HllUnion(LOG_REGISTERS);
    final KeyTally keys = new KeyTally(bytesMax / TALLY_SHARE);
    double sum;

    Period(long second) {
      this.second = second;
    }
  }

  /** The values of a key, by the second with which each period begins. */
  private record Contributor(List<String> keys, NavigableMap<Long, Double> values) {
    double sum() {
      return values.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    double most() {
      return values.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
    }
  }

  RuleReport(Parameters asked, long bytesMax) {
    this.bytesMax = bytesMax;
    this.period = asked.integer("Period");
    long from = asked.time("StartTime").getEpochSecond();
    this.end = asked.time("EndTime").getEpochSecond();
    if (from >= end) {
      throw new ServiceException(
          Kind.INVALID_VALUE, "The parameter StartTime must be less than the parameter EndTime.");
    }
    this.start = Math.floorDiv(from, period) * period;
    this.count =
        Math.clamp(asked.integer("MaxContributorCount", CONTRIBUTORS), 1, CONTRIBUTORS_MAX);
    this.isByMost = "Maximum".equals(asked.optionalText("OrderBy"));
    this.metrics = asked.texts("Metrics");
    this.sums = new KeyTally(bytesMax / TALLY_SHARE);
  }

  Map<String, ?> build(List<String> labels, Minutes minutes) {
    minutes.visit(start, end, this::add);
    endPeriod();
    if (isLimited || sums.isLimited()) {
      LOGGER.warn(
          "a report of Contributor Insights lacked memory and may miss contributors;"
              + " raise the setting 'memory'");
    }
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("KeyLabels", labels);
    answer.put("AggregationStatistic", "Sum");
    answer.put("AggregateValue", sum);
    answer.put("ApproximateUniqueCount", Math.round(unique.getEstimate()));
    answer.put("Contributors", contributors(minutes));
    answer.put("MetricDatapoints", metricDatapoints);
    return answer;
  }

  private long periodOf(Minute minute) {
    return start + (minute.second() - start) / period * period;
  }

  private void add(Minute minute) {
    Period totals = present;
    if (totals == null || totals.second != periodOf(minute)) {
      endPeriod();
      totals = new Period(periodOf(minute));
      present = totals;
    }
    Parameters counted = new Parameters(minute.counted());
    HllSketch keysOfMinute = HllSketch.heapify(Base64.getDecoder().decode(counted.text("Unique")));
    unique.update(keysOfMinute);
    totals.unique.update(keysOfMinute);
    sum += counted.number("Sum");
    totals.sum += counted.number("Sum");
    for (Parameters key : counted.structures("Contributors")) {
      if (isByMost || !metrics.isEmpty()) {
        totals.keys.add(key.texts("Keys"), key.number("Value"));
      }
      if (!isByMost) {
        sums.add(key.texts("Keys"), key.number("Value"));
      }
    }
  }

  private void endPeriod() {
    Period ended = present;
    if (ended == null) {
      return;
    }
    present = null;
    isLimited |= ended.keys.isLimited();
    List<Map.Entry<List<String>, Double>> largest = ended.keys.largest(count);
    if (isByMost) {
      largest.forEach(each -> peaks.merge(each.getKey(), each.getValue(), Math::max));
      while (peaks.size() > count) {
        peaks.remove(Collections.min(peaks.entrySet(), Map.Entry.comparingByValue()).getKey());
      }
    }
    if (!metrics.isEmpty()) {
      charge(2); // It has more members than a contributor's.
      Double most = largest.isEmpty() ? null : largest.getFirst().getValue();
      Map<String, Object> datapoint = new LinkedHashMap<>();
      datapoint.put("UniqueContributors", Math.rint(ended.unique.getEstimate()));
      datapoint.put("MaxContributorValue", most);
      datapoint.put("Maximum", most);
      datapoint.put("Sum", ended.sum);
      datapoint.keySet().retainAll(metrics);
      datapoint.put("Timestamp", Instant.ofEpochSecond(ended.second));
      metricDatapoints.add(datapoint);
    }
  }

  private void charge(int more) {
    datapoints += more;
    if (datapoints * DATAPOINT_BYTES > bytesMax) {
      throw new ServiceException(
          Kind.INVALID_VALUE,
          "The report exceeds this server's limit of %d datapoints."
                  .formatted(bytesMax / DATAPOINT_BYTES)
              + " Increase Period, reduce the time range or MaxContributorCount,"
              + " or raise the setting 'memory'.");
    }
  }

  private List<Map<String, Object>> contributors(Minutes minutes) {
    Map<List<String>, Contributor> top = new LinkedHashMap<>();
    for (var each : isByMost ? peaks.entrySet() : sums.largest(count)) {
      top.put(each.getKey(), new Contributor(each.getKey(), new TreeMap<>()));
    }
    minutes.visit(start, end, minute -> addDatapoints(minute, top));
    return top.values().stream()
        .sorted(
            Comparator.<Contributor>comparingDouble(isByMost ? Contributor::most : Contributor::sum)
                .reversed())
        .map(RuleReport::describe)
        .toList();
  }

  private void addDatapoints(Minute minute, Map<List<String>, Contributor> top) {
    for (Parameters key : new Parameters(minute.counted()).structures("Contributors")) {
      Contributor contributor = top.get(key.texts("Keys"));
      if (contributor != null) {
        charge(contributor.values.containsKey(periodOf(minute)) ? 0 : 1);
        contributor.values.merge(periodOf(minute), key.number("Value"), Double::sum);
      }
    }
  }

  private static Map<String, Object> describe(Contributor contributor) {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("Keys", contributor.keys());
    members.put("ApproximateAggregateValue", contributor.sum());
    members.put(
        "Datapoints",
        contributor.values().entrySet().stream()
            .map(value ->
                Map.of(
                    "Timestamp",
                    Instant.ofEpochSecond(value.getKey()),
                    "ApproximateValue",
                    value.getValue()))
            .toList());
    return members;
  }
}
