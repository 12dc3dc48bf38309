package dev.partita.cli.heat;

import dev.partita.cli.options.Surroundings;
import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The server's answer as people read it. */
final class HeatReport {
  /** More do not fit into a window. */
  private static final int PARTITIONS_MAX = 24;

  /** A key with a smaller share of its partition's units is not hot. */
  private static final double KEY_SHARE_MIN = 0.01;

  private static final int BAR_MAX = 10;
  private static final int HASH_DIGITS = 4;
  private static final int HEXADECIMAL = 16;
  private static final Set<Integer> NUMBERS = Set.of(1, 2, 3, 5, 7);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

  private final Surroundings surroundings;
  private final boolean isEnforced;
  private final double readUnitsMax;
  private final double writeUnitsMax;
  private final StringBuilder text = new StringBuilder();

  private HeatReport(Map<String, Object> heat, Surroundings surroundings) {
    this.surroundings = surroundings;
    this.isEnforced = "enforced".equals(heat.get("Capacity"));
    this.readUnitsMax = number(heat, "PartitionReadUnitsMax");
    this.writeUnitsMax = number(heat, "PartitionWriteUnitsMax");
  }

  static String of(Map<String, Object> heat, Surroundings surroundings) {
    HeatReport report = new HeatReport(heat, surroundings);
    report.add(heat);
    return report.text.toString();
  }

  private void add(Map<String, Object> heat) {
    boolean isOnDemand = "PAY_PER_REQUEST".equals(heat.get("BillingMode"));
    addResource("table " + heat.get("TableName"), heat);
    text.append(
        surroundings.faint(
            "%s; limits are %s"
                .formatted(
                    isOnDemand ? "On demand" : "Provisioned",
                    isEnforced ? "enforced" : "only observed: nothing is throttled")));
    text.append('\n');
    for (Map<String, Object> index : objects(heat, "GlobalIndexes")) {
      text.append('\n');
      addResource("index " + index.get("IndexName"), index);
    }
    for (Map<String, Object> change : objects(heat, "AutoScaling")) {
      text.append(
          "%s auto scaling, %s: %s\n"
              .formatted(
                  time(change), shown(change.get("Resource")), shown(change.get("Description"))));
    }
    if (heat.get("SilentNodes") instanceof List<?> silent) {
      text.append("\nNo response from node ").append(silent).append('\n');
    }
    if (heat.get("NodesWithoutHistory") instanceof List<?> nodes) {
      text.append("\nNo history from node ").append(nodes).append('\n');
    }
    if (heat.get("Advice") instanceof List<?> advice) {
      advice.forEach(
          line -> text.append('\n').append(surroundings.bold("> " + shown(line))).append('\n'));
    }
  }

  private void addResource(String name, Map<String, Object> resource) {
    text.append(surroundings.bold(shown(name)))
        .append("  writes ")
        .append(units(resource, "WriteUnits"))
        .append("  reads ")
        .append(units(resource, "ReadUnits"))
        .append("\n\n");
    List<Map<String, Object>> partitions = objects(resource, "Partitions");
    List<Row> rows = new ArrayList<>();
    for (int place = 0; place < partitions.size(); place++) {
      String end =
          place + 1 == partitions.size()
              ? "f".repeat(2 * Long.BYTES)
              : String.valueOf(partitions.get(place + 1).get("FirstHash"));
      rows.add(new Row(partitions.get(place), end));
    }
    text.append(
        Columns.of(cells(rows), NUMBERS).indent(2)); // Behind the name of what they belong to.
    if (rows.size() > PARTITIONS_MAX) {
      text.append(
          String.format(
              Locale.ROOT, "  ... and %,d less busy ones\n", rows.size() - PARTITIONS_MAX));
    }
    List<Map<String, Object>> splits = objects(resource, "Splits");
    if (!splits.isEmpty()) {
      text.append("  last split: ").append(time(splits.getLast())).append('\n');
    }
    if (resource.get("History") instanceof Map<?, ?> history) {
      text.append(PastReport.of(objects(history, "Periods"), isEnforced, surroundings));
    }
  }

  static String shown(@Nullable Object text) {
    return Printable.line(String.valueOf(text));
  }

  private static String time(Map<String, Object> event) {
    return time(instant(event));
  }

  static String time(Instant instant) {
    return TIME.format(instant);
  }

  static Instant instant(Map<String, Object> event) {
    return Instant.parse(String.valueOf(event.get("Time")));
  }

  /** The throttles a second of a partition. */
  static double throttled(Map<String, Object> partition) {
    return partition.get("Throttled") instanceof Map<?, ?> reasons
        ? reasons.values().stream().mapToDouble(HeatReport::number).sum()
        : 0;
  }

  private static String units(Map<String, Object> resource, String name) {
    double most = number(resource, name + "Max");
    return String.format(Locale.ROOT, "%,.1f", number(resource, name))
        + (most == 0 ? "" : String.format(Locale.ROOT, " of %,.0f", most))
        + " units/s";
  }

  /**
   * A partition.
   *
   * @param end the first hash of the next one
   */
  private record Row(Map<String, Object> partition, String end) {
    double units() {
      return number(partition, "ReadUnits")
          + number(partition, "WriteUnits")
          + throttled(partition);
    }

    String hashes() {
      String first = String.valueOf(partition.get("FirstHash"));
      String last = "%016x".formatted(Long.parseUnsignedLong(end, HEXADECIMAL) - 1);
      return first.substring(0, HASH_DIGITS) + "-" + last.substring(0, HASH_DIGITS);
    }
  }

  private List<List<String>> cells(List<Row> rows) {
    List<List<String>> cells = new ArrayList<>();
    cells.add(
        List.of(
            "HASHES",
            "ITEMS",
            "SIZE",
            "WRITES/S",
            "",
            "READS/S",
            "",
            "THROTTLED/S",
            "HOTTEST KEYS"));
    double least =
        rows.stream()
            .map(Row::units)
            .sorted(Comparator.reverseOrder())
            .skip(PARTITIONS_MAX - 1L)
            .findFirst()
            .orElse(0.0);
    rows.stream()
        .filter(row -> row.units() >= least)
        .limit(PARTITIONS_MAX)
        .forEach(row -> {
          Map<String, Object> partition = row.partition;
          double writes = number(partition, "WriteUnits");
          double reads = number(partition, "ReadUnits");
          cells.add(
              List.of(
                  row.hashes(),
                  String.format(Locale.ROOT, "%,d", (long) number(partition, "Items")),
                  bytes(number(partition, "ItemBytes")),
                  String.format(Locale.ROOT, "%,.1f", writes),
                  bar(writes / writeUnitsMax),
                  String.format(Locale.ROOT, "%,.1f", reads),
                  bar(reads / readUnitsMax),
                  String.format(Locale.ROOT, "%,.1f", throttled(partition)),
                  keys(partition)));
        });
    return cells;
  }

  /** How much of its limit a partition uses. */
  private static String bar(double share) {
    int full = (int) Math.min(BAR_MAX, Math.ceil(share * BAR_MAX));
    return "#".repeat(full) + ".".repeat(BAR_MAX - full);
  }

  static String keys(Map<String, Object> partition) {
    double all = number(partition, "ReadUnits") + number(partition, "WriteUnits");
    if (all == 0 && throttled(partition) > 0) {
      // An earlier period has used up the units, so the keys have no share in this one.
      return String.join(
          "  ",
          objects(partition, "HottestKeys").stream().map(key -> shown(key.get("Key"))).toList());
    }
    return String.join(
        "  ",
        objects(partition, "HottestKeys").stream()
            .filter(key -> all > 0 && number(key, "Units") / all >= KEY_SHARE_MIN)
            .map(key ->
                String.format(
                    Locale.ROOT,
                    "%s %.0f%%",
                    shown(key.get("Key")),
                    100 * number(key, "Units") / all))
            .toList());
  }

  private static String bytes(double bytes) {
    String[] units = {"B", "KB", "MB", "GB"};
    double rest = bytes;
    int unit = 0;
    while (rest >= 1_000 && unit + 1 < units.length) {
      rest /= 1_000;
      unit++;
    }
    return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", rest, units[unit]);
  }

  static double number(Map<?, ?> object, String name) {
    return number(object.get(name));
  }

  private static double number(@Nullable Object value) {
    return value instanceof Number number ? number.doubleValue() : 0;
  }

  @SuppressWarnings("unchecked") // what a JSON object is read as
  static List<Map<String, Object>> objects(Map<?, ?> object, String name) {
    return object.get(name) instanceof List<?> list ? (List<Map<String, Object>>) list : List.of();
  }
}
