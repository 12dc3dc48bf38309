package dev.partita.bench.harness;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The numbers and tables of reports. */
public final class ReportTables {
  private ReportTables() {}

  /** The median of at least one value. */
  public static double median(double[] sorted) {
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  /** A dash if a round had no successful request to divide by. */
  public static Object number(double value, int decimals) {
    return Double.isFinite(value)
        ? BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP)
        : "-";
  }

  /** A row with the medians of two figures over some rounds, and their ratios. */
  public static Map<String, Object> comparison(String name, List<double[]> rounds, int decimals) {
    double[] ratios = rounds.stream().mapToDouble(pair -> pair[0] / pair[1]).sorted().toArray();
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("comparison", name);
    row.put(
        "first",
        number(median(rounds.stream().mapToDouble(pair -> pair[0]).sorted().toArray()), decimals));
    row.put(
        "second",
        number(median(rounds.stream().mapToDouble(pair -> pair[1]).sorted().toArray()), decimals));
    row.put("ratio", number(median(ratios), 2));
    row.put("ratioMin", number(ratios[0], 2));
    row.put("ratioMax", number(ratios[ratios.length - 1], 2));
    return row;
  }

  /** Aligns rows that have the same keys below these keys. */
  public static String table(List<Map<String, Object>> rows) {
    List<StringBuilder> lines = new ArrayList<>();
    IntStream.rangeClosed(0, rows.size()).forEach(_ -> lines.add(new StringBuilder()));
    for (String key : rows.getFirst().keySet()) {
      List<String> cells = new ArrayList<>(List.of(key));
      rows.forEach(row -> cells.add(String.valueOf(row.get(key))));
      int width = cells.stream().mapToInt(String::length).max().orElseThrow();
      boolean isNumeric = rows.stream().anyMatch(row -> row.get(key) instanceof BigDecimal);
      String format = (isNumeric ? "%" : "%-") + width + "s  ";
      for (int i = 0; i < cells.size(); i++) {
        lines.get(i).append(format.formatted(cells.get(i)));
      }
    }
    StringBuilder text = new StringBuilder();
    lines.forEach(line -> text.append(line.toString().stripTrailing()).append('\n'));
    return text.toString();
  }
}
