package dev.partita.inspect.advice;

import dev.partita.inspect.advice.AdviceReport.OutOfTime;
import dev.partita.inspect.advice.AdviceReport.PatternCost;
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
  /** How many later patterns a new index is designed for. */
  private static final int SHARERS_MAX = 20;

  private Report() {}

  /**
   * The report, with the most expensive patterns and the largest savings first.
   *
   * @param rate the requests per second of each pattern, for its monthly cost
   */
  public static AdviceReport of(
      Traffic traffic,
      double rate,
      Trials trials,
      List<String> silentNodes,
      boolean hasOtherAccounts) {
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
        judge(table, ofTable, parser, trials, findings).conclude(rate);
      }
    });
    patterns.forEach(pattern -> new PatternRules(pattern, findings).apply());
    findings.advice.sort(Comparator.comparingDouble(finding -> -finding.weight));
    return new AdviceReport(
        silentNodes,
        traffic.requests(),
        patterns.stream().mapToDouble(Report::units).sum(),
        traffic.untracked(),
        rate,
        patterns.stream().map(each -> row(each, rate)).toList(),
        findings.advice.stream().map(Finding::describe).toList(),
        findings.undecided,
        new OutOfTime(
            findings.advice.stream().filter(finding -> finding.isOutOfTime).count(),
            findings.outOfTime),
        hasOtherAccounts);
  }

  private static Proposals judge(
      TableUse table,
      List<AccessPattern> patterns,
      ReadParser parser,
      Trials trials,
      Findings findings) {
    Map<Shape, List<Read>> samples = new LinkedHashMap<>();
    patterns.forEach(pattern -> samples.put(pattern.shape(), parser.reads(pattern, table)));
    List<Read> all = samples.values().stream().flatMap(List::stream).toList();
    Proposals proposals = new Proposals(table);
    try (TableTrials copies = new TableTrials(trials, table, all)) {
      Map<Shape, List<Read>> pending = new LinkedHashMap<>(samples);
      for (AccessPattern pattern : patterns) {
        if (!new ReadRules(pattern, table, List.of(), copies, proposals, findings).needsRemedy()) {
          pending.remove(pattern.shape());
        }
      }
      for (AccessPattern pattern : patterns) {
        pending.remove(pattern.shape());
        List<Read> reads = samples.getOrDefault(pattern.shape(), List.of());
        try (TableTrials own = new TableTrials(trials, table, reads)) {
          TableTrials chosen = own.exists() && !copies.covers(reads) ? own : copies;
          new ReadRules(pattern, table, reads, chosen, proposals, findings)
              .apply(pending.values().stream().limit(SHARERS_MAX).toList());
        }
      }
      new TableRules(table, patterns, samples, copies, proposals, findings).apply();
    }
    return proposals;
  }

  private static double spent(AccessPattern pattern) {
    return Prices.of(pattern) * (pattern.count(Count.EXECUTED) + pattern.count(Count.CACHE_HITS));
  }

  private static double units(AccessPattern pattern) {
    return pattern.units(Count.READ_HALF_UNITS) + pattern.units(Count.WRITE_HALF_UNITS);
  }

  private static PatternCost row(AccessPattern pattern, double rate) {
    long charged = Math.max(1, pattern.count(Count.EXECUTED) + pattern.count(Count.CACHE_HITS));
    long metered = Math.max(1, pattern.count(Count.METERED_SEARCHES));
    return new PatternCost(
        pattern.shape(),
        pattern.example(),
        pattern.count(Count.REQUESTS),
        pattern.count(Count.CACHE_HITS),
        new TreeMap<>(pattern.errors()),
        pattern.count(Count.ITEMS_READ),
        pattern.count(Count.ITEMS_RETURNED),
        pattern.units(Count.READ_HALF_UNITS),
        pattern.units(Count.WRITE_HALF_UNITS),
        Findings.rounded(units(pattern) / charged),
        Findings.rounded(pattern.percentileMillis(0.5)),
        Findings.rounded(pattern.percentileMillis(0.99)),
        Findings.rounded(Prices.of(pattern) * rate),
        pattern.shape().operation().equals("SearchVectors")
            ? pattern.count(Count.SEARCHED_BYTES) / metered
            : null);
  }
}
