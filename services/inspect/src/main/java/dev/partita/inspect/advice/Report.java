package dev.partita.inspect.advice;

import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.Shape;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.traffic.Traffic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The access patterns of some traffic, and the advice for it. */
public final class Report {
  private Report() {}

  /**
   * The report as JSON, with the most expensive patterns first.
   *
   * @param rate the requests per second of each pattern, for its monthly cost
   */
  public static Map<String, Object> of(Traffic traffic, double rate) {
    List<AccessPattern> patterns =
        traffic.patterns().stream()
            .sorted(
                Comparator.comparingDouble(Report::spent)
                    .reversed()
                    .thenComparing(pattern -> pattern.shape().toString()))
            .toList();
    Map<String, TableUse> tables = new TreeMap<>();
    traffic.tables().forEach(table -> tables.put(table.name(), table));
    Map<String, List<AccessPattern>> byTable = new HashMap<>();
    Findings findings = new Findings();
    for (AccessPattern pattern : patterns) {
      new PatternRules(pattern, tables.get(pattern.shape().table()), findings).apply();
      for (String name : pattern.shape().table().split(", ", -1)) {
        byTable.computeIfAbsent(name, _ -> new ArrayList<>()).add(pattern);
      }
    }
    tables.forEach((name, table) ->
        new TableRules(table, byTable.getOrDefault(name, List.of()), findings).apply());
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("Requests", patterns.stream().mapToLong(each -> each.count(Count.REQUESTS)).sum());
    report.put(
        "Units",
        patterns.stream()
            .mapToDouble(
                each -> each.units(Count.READ_HALF_UNITS) + each.units(Count.WRITE_HALF_UNITS))
            .sum());
    report.put("Untracked", traffic.untracked());
    report.put("Rate", rate);
    report.put("Patterns", patterns.stream().map(each -> row(each, rate)).toList());
    report.put("Advice", findings.advice);
    report.put("Undecided", findings.undecided);
    return report;
  }

  private static double spent(AccessPattern pattern) {
    return Prices.onDemand(
        pattern.units(Count.READ_HALF_UNITS), pattern.units(Count.WRITE_HALF_UNITS));
  }

  private static Map<String, Object> row(AccessPattern pattern, double rate) {
    long charged = Math.max(1, pattern.count(Count.EXECUTED) + pattern.count(Count.CACHE_HITS));
    Map<String, Object> row = new LinkedHashMap<>(Shape.CODEC.toTree(pattern.shape()));
    row.put("Example", pattern.example());
    row.put("Requests", pattern.count(Count.REQUESTS));
    row.put("CacheHits", pattern.count(Count.CACHE_HITS));
    row.put("Errors", new TreeMap<>(pattern.errors()));
    row.put("ItemsRead", pattern.count(Count.ITEMS_READ));
    row.put("ItemsReturned", pattern.count(Count.ITEMS_RETURNED));
    row.put("ReadUnits", pattern.units(Count.READ_HALF_UNITS));
    row.put("WriteUnits", pattern.units(Count.WRITE_HALF_UNITS));
    row.put(
        "UnitsPerRequest",
        rounded(
            (pattern.units(Count.READ_HALF_UNITS) + pattern.units(Count.WRITE_HALF_UNITS))
                / charged));
    row.put("P50Milliseconds", rounded(pattern.percentileMillis(0.5)));
    row.put("P99Milliseconds", rounded(pattern.percentileMillis(0.99)));
    row.put("MonthlyDollars", rounded(spent(pattern) / charged * rate));
    return row;
  }

  private static double rounded(double value) {
    return (double) Math.round(value * 100) / 100;
  }
}
