package dev.partita.monitoring.insights;

import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.InsightRule;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.monitoring.documents.Documents;
import dev.partita.monitoring.history.InternalTable;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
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
    List<String> names =
        rules().stream()
            .map(InsightRule::name)
            .sorted()
            .filter(name -> name.compareTo(after) > 0)
            .limit(limit + 1)
            .toList();
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put(
        "InsightRules",
        names.stream()
            .limit(limit)
            .map(name -> {
              Map<String, Object> rule = new LinkedHashMap<>();
              rule.put("Name", name);
              rule.put("State", "ENABLED");
              rule.put("Schema", "{\"Name\":\"ServiceLogRule\",\"Version\":1}");
              rule.put("Definition", "{}");
              rule.put("ManagedRule", true);
              return rule;
            })
            .toList());
    if (names.size() > limit) {
      answer.put("NextToken", names.get((int) limit - 1));
    }
    return answer;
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
            .orElseThrow(() ->
                new ServiceException(
                    Kind.NOT_FOUND, "The specified Insight Rule " + name + " does not exist."));
    long period = asked.integer("Period");
    long from = asked.time("StartTime").getEpochSecond();
    long to = asked.time("EndTime").getEpochSecond();
    if (period < 1 || from >= to) {
      throw new ServiceException(
          Kind.INVALID_VALUE, "The parameters StartTime, EndTime and Period do not go together.");
    }
    long start = Math.floorDiv(from, period) * period;
    Map<List<String>, Contributor> contributors = new HashMap<>();
    HllUnion unique = new HllUnion(LOG_REGISTERS);
    double sum = 0;
    for (InsightRecorder.Minute minute : minutes(rule, start, to)) {
      Parameters counted = new Parameters(minute.counted());
      long second = start + (minute.second() - start) / period * period;
      sum += counted.number("Sum");
      unique.update(HllSketch.heapify(Base64.getDecoder().decode(counted.text("Unique"))));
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
    answer.put("MetricDatapoints", asked.texts("Metrics").isEmpty() ? List.of() : most(all));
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
    return (rule.kind().isOfItems() ? key.attributes() : key.partitionKeys())
        .stream().map(KeyAttribute::name).toList();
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

  /** What the first of all keys had in each period. */
  private static List<Map<String, Object>> most(List<Contributor> all) {
    NavigableMap<Long, Double> most = new TreeMap<>();
    all.forEach(contributor ->
        contributor.values().forEach((second, value) -> most.merge(second, value, Math::max)));
    List<Map<String, Object>> datapoints = new ArrayList<>();
    most.forEach((second, value) ->
        datapoints.add(
            Map.of(
                "Timestamp",
                Instant.ofEpochSecond(second),
                "MaxContributorValue",
                value,
                "Maximum",
                value)));
    return datapoints;
  }
}
