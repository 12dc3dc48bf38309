package dev.partita.monitoring.insights;

import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.InsightRule;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.KeySchema;
import dev.partita.monitoring.documents.Documents;
import dev.partita.monitoring.history.InternalTable;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import dev.partita.monitoring.wire.TreeCodec;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.datasketches.hll.HllSketch;
import org.apache.datasketches.hll.HllUnion;
import org.jspecify.annotations.Nullable;

/** GetInsightRuleReport and DescribeInsightRules. */
public final class InsightReports {
  private static final int CONTRIBUTORS = 10;
  private static final int CONTRIBUTORS_MAX = 100;
  private static final int LOG_REGISTERS = 10;
  private static final int RULES_MAX = 500;

  private final TableCatalog catalog;
  private final InternalTable records;
  private final InsightRecorder recorder;

  /** Reports on what {@code recorder} counts, here and on other nodes. */
  public InsightReports(TableCatalog catalog, InternalTable records, InsightRecorder recorder) {
    this.catalog = catalog;
    this.records = records;
    this.recorder = recorder;
  }

  /** An operation on rules; null if the name is not one. Waits. */
  public @Nullable Map<String, ?> execute(String operation, Parameters asked) {
    return switch (operation) {
      case "GetInsightRuleReport" -> report(asked);
      case "DescribeInsightRules" -> describe(asked);
      default -> null;
    };
  }

  private List<InsightRule> rules() {
    return catalog.tables().values().stream()
        .flatMap(table -> InsightRule.of(table).stream())
        .toList();
  }

  private Map<String, ?> describe(Parameters asked) {
    String after = asked.has("NextToken") ? asked.text("NextToken") : "";
    long limit = Math.clamp(asked.integer("MaxResults", RULES_MAX), 1, RULES_MAX);
    List<InsightRule> found =
        rules().stream()
            .filter(rule -> rule.name().compareTo(after) > 0)
            .sorted(Comparator.comparing(InsightRule::name))
            .limit(limit + 1)
            .toList();
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("InsightRules", found.stream().limit(limit).map(this::describeRule).toList());
    if (found.size() > limit) {
      answer.put("NextToken", found.get((int) limit - 1).name());
    }
    return answer;
  }

  private Map<String, Object> describeRule(InsightRule rule) {
    Map<String, Object> definition = new LinkedHashMap<>();
    definition.put("TableName", rule.table());
    definition.put("IndexName", rule.index().isEmpty() ? null : rule.index());
    definition.put("AggregateOn", "Sum");
    String value = rule.kind().isOfThrottles() ? "ThrottleCount" : "ConsumedThroughputUnits";
    definition.put("Contribution", new TreeMap<>(Map.of("Keys", labels(rule), "ValueOf", value)));
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("Name", rule.name());
    members.put("State", "ENABLED");
    members.put("Schema", "{\"Name\":\"ServiceLogRule\",\"Version\":1}");
    members.put("Definition", new String(TreeCodec.JSON.write(definition), StandardCharsets.UTF_8));
    members.put("ManagedRule", true);
    return members;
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

  private Map<String, ?> report(Parameters asked) {
    String name = asked.text("RuleName");
    InsightRule rule =
        rules().stream()
            .filter(candidate -> candidate.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new ServiceException(Kind.INVALID_VALUE, "RULE_NAME: " + name));
    long period = asked.integer("Period");
    long from = asked.time("StartTime").getEpochSecond();
    long to = asked.time("EndTime").getEpochSecond();
    if (from >= to) {
      throw new ServiceException(
          Kind.INVALID_VALUE, "The parameter StartTime must be less than the parameter EndTime.");
    }
    long start = Math.floorDiv(from, period) * period;
    Map<List<String>, Contributor> contributors = new HashMap<>();
    HllUnion unique = new HllUnion(LOG_REGISTERS);
    NavigableMap<Long, Totals> periods = new TreeMap<>();
    double sum = 0;
    for (InsightRecorder.Minute minute : minutes(rule, start, to)) {
      Parameters counted = new Parameters(minute.counted());
      long second = start + (minute.second() - start) / period * period;
      sum += counted.number("Sum");
      HllSketch keysOfMinute =
          HllSketch.heapify(Base64.getDecoder().decode(counted.text("Unique")));
      unique.update(keysOfMinute);
      if (asked.has("Metrics")) {
        Totals totals = periods.computeIfAbsent(second, _ -> new Totals());
        totals.sum += counted.number("Sum");
        totals.unique.update(keysOfMinute);
      }
      for (Parameters key : counted.structures("Contributors")) {
        contributors
            .computeIfAbsent(key.texts("Keys"), keys -> new Contributor(keys, new TreeMap<>()))
            .values()
            .merge(second, key.number("Value"), Double::sum);
      }
    }
    boolean isByMost = "Maximum".equals(asked.optionalText("OrderBy"));
    long count =
        Math.clamp(asked.integer("MaxContributorCount", CONTRIBUTORS), 1, CONTRIBUTORS_MAX);
    List<Contributor> all = new ArrayList<>(contributors.values());
    all.sort((left, right) ->
        isByMost
            ? Double.compare(right.most(), left.most())
            : Double.compare(right.sum(), left.sum()));
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("KeyLabels", labels(rule));
    answer.put("AggregationStatistic", "Sum");
    answer.put("AggregateValue", sum);
    answer.put("ApproximateUniqueCount", Math.round(unique.getEstimate()));
    answer.put("Contributors", all.stream().limit(count).map(InsightReports::describe).toList());
    answer.put("MetricDatapoints", datapoints(asked.texts("Metrics"), periods, all));
    return answer;
  }

  private List<InsightRecorder.Minute> minutes(InsightRule rule, long from, long to) {
    List<InsightRecorder.Minute> unkept = recorder.unkept(rule);
    List<InsightRecorder.Minute> minutes = new ArrayList<>();
    Set<String> found = new HashSet<>();
    for (SystemTable.Kept kept :
        records.read(InsightRecorder.KIND + rule.name(), from, to).join()) {
      found.add(kept.key());
      minutes.add(
          new InsightRecorder.Minute(kept.key(), kept.second(), Documents.read(kept).members()));
    }
    unkept.stream()
        .filter(minute ->
            !found.contains(minute.key()) && minute.second() >= from && minute.second() < to)
        .forEach(minutes::add);
    return minutes;
  }

  private List<String> labels(InsightRule rule) {
    TableDescriptor table = catalog.find(rule.table());
    if (table == null) {
      return List.of();
    }
    Index index = table.index(rule.index());
    KeySchema key = index == null ? table.keySchema() : index.key();
    List<String> labels = new ArrayList<>();
    addLabels("PartitionKey", key.partitionKeys().size(), labels);
    addLabels("SortKey", rule.kind().isOfItems() ? key.sortKeys().size() : 0, labels);
    return labels;
  }

  /** The further attributes of a multi-attribute key are numbered. */
  private static void addLabels(String label, int attributes, List<String> labels) {
    for (int number = 1; number <= attributes; number++) {
      labels.add(number == 1 ? label : label + number);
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

  /** The totals of all keys in a period. */
  private static final class Totals {
    private final HllUnion unique = new HllUnion(LOG_REGISTERS);
    private double sum;
  }

  private static List<Map<String, Object>> datapoints(
      List<String> wanted, NavigableMap<Long, Totals> periods, List<Contributor> all) {
    if (wanted.isEmpty()) {
      return List.of();
    }
    Map<Long, Double> most = new HashMap<>();
    all.forEach(contributor ->
        contributor.values().forEach((second, value) -> most.merge(second, value, Math::max)));
    List<Map<String, Object>> datapoints = new ArrayList<>();
    periods.forEach((second, totals) -> {
      Map<String, Object> datapoint = new LinkedHashMap<>();
      datapoint.put("UniqueContributors", Math.rint(totals.unique.getEstimate()));
      datapoint.put("MaxContributorValue", most.get(second));
      datapoint.put("Maximum", most.get(second));
      datapoint.put("Sum", totals.sum);
      datapoint.keySet().retainAll(wanted);
      datapoint.put("Timestamp", Instant.ofEpochSecond(second));
      datapoints.add(datapoint);
    });
    return datapoints;
  }
}
