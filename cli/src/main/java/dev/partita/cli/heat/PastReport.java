package dev.partita.cli.heat;

import static dev.partita.cli.heat.HeatReport.number;
import static dev.partita.cli.heat.HeatReport.objects;

import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Columns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What a table or index did in the last 15 minutes, as people read it. */
final class PastReport {
  private static final int PARTITIONS_MAX = 5;
  private static final int HASH_DIGITS = 4;
  private static final Set<Integer> NUMBERS = Set.of(1, 2, 3);
  private static final String HEAD = "  last 15 minutes: ";

  private PastReport() {}

  /**
   * Its throttles and its worst period, or only its busiest period if nothing was throttled.
   *
   * @param periods those with load, oldest first
   */
  static String of(
      List<Map<String, Object>> periods, boolean isEnforced, Surroundings surroundings) {
    if (periods.isEmpty()) {
      return HEAD + "idle\n";
    }
    List<Map<String, Object>> throttled =
        periods.stream().filter(period -> throttles(period) > 0).toList();
    if (throttled.isEmpty()) {
      Map<String, Object> busiest =
          Collections.max(periods, Comparator.comparingDouble(PastReport::units));
      return HEAD + "no throttles; busiest " + describe(busiest) + "\n";
    }
    Map<String, Object> last = throttled.getLast();
    Instant end = HeatReport.instant(last).plusSeconds((long) number(last, "Seconds"));
    Map<String, Object> worst =
        Collections.max(throttled, Comparator.comparingDouble(PastReport::throttles));
    String summary =
        String.format(
            Locale.ROOT,
            "%,.0f %s between %s and %s",
            throttled.stream().mapToDouble(PastReport::throttles).sum(),
            isEnforced ? "throttled" : "would have been throttled",
            HeatReport.time(HeatReport.instant(throttled.getFirst())),
            HeatReport.time(end));
    StringBuilder text = new StringBuilder("\n" + HEAD + surroundings.bold(summary));
    text.append("\n  worst ").append(describe(worst)).append('\n');
    text.append(Columns.of(cells(worst), NUMBERS).indent(2 * 2));
    if (worst.get("Advice") instanceof List<?> advice) {
      advice.forEach(line -> text.append("  then: ").append(HeatReport.shown(line)).append('\n'));
    }
    return text.append('\n').toString();
  }

  private static String describe(Map<String, Object> period) {
    return String.format(
        Locale.ROOT,
        "%.0f s from %s: writes %,.1f units/s, reads %,.1f units/s",
        number(period, "Seconds"),
        HeatReport.time(HeatReport.instant(period)),
        number(period, "WriteUnits"),
        number(period, "ReadUnits"));
  }

  private static List<List<String>> cells(Map<String, Object> period) {
    List<List<String>> cells = new ArrayList<>();
    cells.add(List.of("HASHES", "WRITES/S", "READS/S", "THROTTLED/S", "HOTTEST KEYS"));
    objects(period, "Partitions").stream()
        .filter(partition -> HeatReport.throttled(partition) > 0)
        .sorted(Comparator.<Map<String, Object>>comparingDouble(HeatReport::throttled).reversed())
        .limit(PARTITIONS_MAX)
        .forEach(partition ->
            cells.add(
                List.of(
                    hash(partition, "FirstHash") + "-" + hash(partition, "LastHash"),
                    String.format(Locale.ROOT, "%,.1f", number(partition, "WriteUnits")),
                    String.format(Locale.ROOT, "%,.1f", number(partition, "ReadUnits")),
                    String.format(Locale.ROOT, "%,.1f", HeatReport.throttled(partition)),
                    HeatReport.keys(partition))));
    return cells;
  }

  private static String hash(Map<String, Object> partition, String name) {
    return String.valueOf(partition.get(name)).substring(0, HASH_DIGITS);
  }

  private static double units(Map<String, Object> period) {
    return number(period, "ReadUnits") + number(period, "WriteUnits");
  }

  /** The throttled accesses of the whole period. */
  private static double throttles(Map<String, Object> period) {
    return number(period, "Seconds")
        * objects(period, "Partitions").stream().mapToDouble(HeatReport::throttled).sum();
  }
}
