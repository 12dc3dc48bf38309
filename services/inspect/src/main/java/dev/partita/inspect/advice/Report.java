package dev.partita.inspect.advice;

import dev.partita.inspect.remedy.Read;
import dev.partita.inspect.remedy.ReadParser;
import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.Shape;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.traffic.Traffic;
import dev.partita.inspect.trial.TableTrials;
import dev.partita.inspect.trial.Trials;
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
   * The report as JSON, with the most expensive patterns and the largest savings first.
   *
   * @param rate the requests per second of each pattern, for its monthly cost
   */
  public static Map<String, Object> of(Traffic traffic, double rate, Trials trials) {
    List<AccessPattern> patterns =
        traffic.patterns().stream()
            .sorted(
                Comparator.comparingDouble(Report::spent)
                    .reversed()
                    .thenComparing(pattern -> pattern.shape().toString()))
            .toList();
    Findings findings = new Findings(rate);
    // The most expensive tables get their trials first.
    Map<String, List<AccessPattern>> byTable = new LinkedHashMap<>();
    for (AccessPattern pattern : patterns) {
      for (String name : pattern.shape().table().split(", ", -1)) {
        byTable.computeIfAbsent(name, _ -> new ArrayList<>()).add(pattern);
      }
    }
    Map<String, TableUse> tables = new HashMap<>();
    traffic.tables().forEach(table -> tables.put(table.name(), table));
    ReadParser parser = new ReadParser();
    byTable.forEach((name, ofTable) -> {
      TableUse table = tables.get(name);
      if (table != null) {
        judge(table, ofTable, parser, trials, findings);
      }
    });
    patterns.forEach(pattern -> new PatternRules(pattern, findings).apply());
    findings.advice.sort(Comparator.comparingDouble(finding -> -finding.weight));
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("Requests", traffic.requests());
    report.put(
        "Units",
        patterns.stream()
            .mapToDouble(
                each -> each.units(Count.READ_HALF_UNITS) + each.units(Count.WRITE_HALF_UNITS))
            .sum());
    report.put("Untracked", traffic.untracked());
    report.put("Rate", rate);
    report.put("Patterns", patterns.stream().map(each -> row(each, rate)).toList());
    report.put("Advice", findings.advice.stream().map(finding -> finding.tree).toList());
    report.put("Undecided", findings.undecided);
    report.put(
        "OutOfTime",
        Map.of(
            "Remedies",
            findings.advice.stream().filter(finding -> finding.isOutOfTime).count(),
            "Checks",
            findings.outOfTime));
    return report;
  }

  private static void judge(
      TableUse table,
      List<AccessPattern> patterns,
      ReadParser parser,
      Trials trials,
      Findings findings) {
    Map<Shape, List<Read>> samples = new LinkedHashMap<>();
    patterns.forEach(pattern -> samples.put(pattern.shape(), parser.reads(pattern, table)));
    List<Read> all = samples.values().stream().flatMap(List::stream).toList();
    Proposals proposals = new Proposals();
    try (TableTrials copies = new TableTrials(trials, table, all)) {
      for (AccessPattern pattern : patterns) {
        List<Read> reads = samples.getOrDefault(pattern.shape(), List.of());
        try (TableTrials own = new TableTrials(trials, table, reads)) {
          TableTrials chosen = own.exists() && !copies.covers(reads) ? own : copies;
          new ReadRules(pattern, table, reads, chosen, proposals, findings).apply();
        }
      }
      new TableRules(table, patterns, samples, copies, proposals, findings).apply();
    }
    proposals.warnOfLimits(table);
  }

  private static double spent(AccessPattern pattern) {
    return Prices.of(pattern) * (pattern.count(Count.EXECUTED) + pattern.count(Count.CACHE_HITS));
  }

  private static Map<String, Object> row(AccessPattern pattern, double rate) {
    long charged = Math.max(1, pattern.count(Count.EXECUTED) + pattern.count(Count.CACHE_HITS));
    Map<String, Object> row = new LinkedHashMap<>(pattern.shape().toTree());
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
        Findings.rounded(
            (pattern.units(Count.READ_HALF_UNITS) + pattern.units(Count.WRITE_HALF_UNITS))
                / charged));
    row.put("P50Milliseconds", Findings.rounded(pattern.percentileMillis(0.5)));
    row.put("P99Milliseconds", Findings.rounded(pattern.percentileMillis(0.99)));
    row.put("MonthlyDollars", Findings.rounded(Prices.of(pattern) * rate));
    if (pattern.shape().operation().equals("SearchVectors")) {
      long metered = pattern.count(Count.METERED_SEARCHES);
      row.put(
          "VectorSearchBytesPerRequest",
          pattern.count(Count.SEARCHED_BYTES) / Math.max(1, metered));
    }
    return row;
  }
}
