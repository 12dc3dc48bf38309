package dev.partita.server.heat;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metering.SplitHistory;
import dev.partita.server.heat.history.HeatWindow;
import dev.partita.server.heat.history.PartitionLoad;
import dev.partita.server.heat.history.WindowLoads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The member {@code History} of a table or global index in the response of {@code heat}. */
final class HistoryAnswer {
  private static final double THOUSANDTHS = 1_000;

  private final String name;
  private final PartitionMap map;
  private final Capacities.Settings limits;
  private final Map<Long, Rows> rowsByPartition = new HashMap<>();

  /** The present partitions that have the keys of an earlier or present one. */
  private record Rows(int first, int count) {}

  HistoryAnswer(String name, PartitionMap map, Capacities.Settings limits) {
    this.name = name;
    this.map = map;
    this.limits = limits;
    for (PartitionPlacement place : map.partitions()) {
      rowsByPartition.put(place.partition().value(), new Rows(rowsByPartition.size(), 1));
    }
  }

  Map<String, Object> of(HeatWindow window, WindowLoads loads, List<SplitHistory.Split> splits) {
    Instant start = Instant.ofEpochSecond(window.start());
    List<Map<String, Object>> periods = new ArrayList<>();
    loads
        .of(map.tableId())
        .forEach((time, totals) -> periods.add(period(time, window.secondsAt(time), totals)));
    Map<String, Object> history = new LinkedHashMap<>();
    history.put("Start", start);
    history.put("End", Instant.ofEpochSecond(window.end()));
    history.put("StepSeconds", window.step());
    history.put("Periods", periods);
    history.put(
        "SplitTimes",
        splits.stream()
            .map(split -> Instant.ofEpochMilli(split.wallMillis()))
            .filter(start::isBefore)
            .toList());
    return history;
  }

  private Map<String, Object> period(long time, long seconds, List<PartitionLoad> totals) {
    List<PartitionLoad> rates =
        totals.stream()
            .map(load -> load.times(1.0 / seconds))
            .sorted(
                Comparator.comparingInt((PartitionLoad load) -> rows(load).first)
                    .thenComparingLong(PartitionLoad::partition))
            .toList();
    Map<String, Object> period = new LinkedHashMap<>();
    period.put("Time", Instant.ofEpochSecond(time));
    period.put("Seconds", seconds);
    period.put("ReadUnits", rounded(rates.stream().mapToDouble(PartitionLoad::readUnits).sum()));
    period.put("WriteUnits", rounded(rates.stream().mapToDouble(PartitionLoad::writeUnits).sum()));
    period.put("Partitions", rates.stream().map(this::partition).toList());
    String advice = HeatAdvice.of(name, rates.stream().map(HistoryAnswer::heat).toList(), limits);
    period.put("Advice", advice == null ? List.of() : List.of(advice));
    return period;
  }

  private static PartitionHeat heat(PartitionLoad rate) {
    return new PartitionHeat(
        rate.partition(),
        /* items= */ 0,
        /* itemBytes= */ 0,
        rate.readUnits(),
        rate.writeUnits(),
        rate.refused(),
        rate.hotKeys(),
        rate.splitHelp());
  }

  private Map<String, Object> partition(PartitionLoad rate) {
    Map<String, Object> partition = new LinkedHashMap<>();
    partition.put("FirstHash", "%016x".formatted(rate.firstHash()));
    partition.put("LastHash", "%016x".formatted(rate.lastHash()));
    partition.put("Row", rows(rate).first);
    partition.put("Rows", rows(rate).count);
    partition.put("ReadUnits", rounded(rate.readUnits()));
    partition.put("WriteUnits", rounded(rate.writeUnits()));
    Map<String, Double> refused = new LinkedHashMap<>(rate.refused());
    refused.replaceAll((_, count) -> rounded(count));
    partition.put("Throttled", refused);
    partition.put(
        "HottestKeys",
        rate.hotKeys().entrySet().stream()
            .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
            .map(key -> Map.of("Key", key.getKey(), "Units", rounded(key.getValue())))
            .toList());
    return partition;
  }

  private Rows rows(PartitionLoad load) {
    return rowsByPartition.computeIfAbsent(load.partition(), _ -> rowsOfReplaced(load));
  }

  private Rows rowsOfReplaced(PartitionLoad load) {
    int before = 0;
    int within = 0;
    for (PartitionPlacement place : map.partitions()) {
      if (Long.compareUnsigned(place.firstHash(), load.firstHash()) < 0) {
        before++;
      } else if (Long.compareUnsigned(place.firstHash(), load.lastHash()) <= 0) {
        within++;
      }
    }
    // None begins within it if another node knows a split that this one has not seen yet.
    return within == 0 ? new Rows(before - 1, 1) : new Rows(before, within);
  }

  private static double rounded(double value) {
    return Math.round(value * THOUSANDTHS) / THOUSANDTHS;
  }
}
