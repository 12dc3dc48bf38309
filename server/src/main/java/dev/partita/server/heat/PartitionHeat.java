package dev.partita.server.heat;

import dev.partita.engine.capacity.SplitHelp;
import dev.partita.server.admin.response.Heat;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/**
 * What a partition held and did while it was measured, on one node or on all.
 *
 * @param readUnits a second
 * @param writeUnits a second
 * @param refused by AWS's name of the reason, how many accesses a second were refused, or would
 *     have been on AWS
 * @param hotKeys by text, the units a second that they took
 */
record PartitionHeat(
    long partition,
    long items,
    long itemBytes,
    double readUnits,
    double writeUnits,
    Map<String, Double> refused,
    Map<String, Double> hotKeys,
    SplitHelp splitHelp) {
  /** Fractions are sent as thousandths. */
  private static final double PARTS = 1_000;

  private static final int PARTITION = 1;
  private static final int ITEMS = 2;
  private static final int ITEM_BYTES = 3;
  private static final int READ_UNITS = 4;
  private static final int WRITE_UNITS = 5;
  private static final int REFUSED = 6;
  private static final int HOT_KEY = 7;
  private static final int SPLIT_HELP = 8;

  private static final int NAME = 1;
  private static final int AMOUNT = 2;

  /** A partition of which nothing is known. */
  static PartitionHeat none(long partition) {
    return new PartitionHeat(partition, 0, 0, 0, 0, Map.of(), Map.of(), SplitHelp.UNKNOWN);
  }

  /** What this node and another one saw of the same partition. */
  PartitionHeat plus(PartitionHeat other) {
    return new PartitionHeat(
        partition,
        items + other.items,
        itemBytes + other.itemBytes,
        readUnits + other.readUnits,
        writeUnits + other.writeUnits,
        sum(refused, other.refused),
        sum(hotKeys, other.hotKeys),
        units() >= other.units() ? splitHelp : other.splitHelp);
  }

  double units() {
    return readUnits + writeUnits;
  }

  double refusedSum() {
    return refused.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  private static Map<String, Double> sum(Map<String, Double> left, Map<String, Double> right) {
    Map<String, Double> sum = new HashMap<>(left);
    right.forEach((name, amount) -> sum.merge(name, amount, Double::sum));
    return sum;
  }

  FieldWriter write() {
    FieldWriter out =
        new FieldWriter()
            .integer(PARTITION, partition)
            .integer(ITEMS, items)
            .integer(ITEM_BYTES, itemBytes)
            .integer(READ_UNITS, Math.round(readUnits * PARTS))
            .integer(WRITE_UNITS, Math.round(writeUnits * PARTS))
            .text(SPLIT_HELP, splitHelp.name());
    write(out, REFUSED, refused);
    write(out, HOT_KEY, hotKeys);
    return out;
  }

  private static void write(FieldWriter out, int field, Map<String, Double> amounts) {
    amounts.forEach((name, amount) ->
        out.nested(
            field, new FieldWriter().text(NAME, name).integer(AMOUNT, Math.round(amount * PARTS))));
  }

  static PartitionHeat read(FieldReader in) {
    return new PartitionHeat(
        in.integer(PARTITION, 0),
        in.integer(ITEMS, 0),
        in.integer(ITEM_BYTES, 0),
        in.integer(READ_UNITS, 0) / PARTS,
        in.integer(WRITE_UNITS, 0) / PARTS,
        amounts(in, REFUSED),
        amounts(in, HOT_KEY),
        SplitHelp.valueOf(in.text(SPLIT_HELP)));
  }

  private static Map<String, Double> amounts(FieldReader in, int field) {
    Map<String, Double> amounts = new HashMap<>();
    in.nested(field).forEach(one -> amounts.put(one.text(NAME), one.integer(AMOUNT, 0) / PARTS));
    return amounts;
  }

  Heat.Load load(DoubleUnaryOperator rounding) {
    Map<String, Double> throttled = new LinkedHashMap<>(refused);
    throttled.replaceAll((_, count) -> rounding.applyAsDouble(count));
    return new Heat.Load(
        rounding.applyAsDouble(readUnits),
        rounding.applyAsDouble(writeUnits),
        throttled,
        hotKeys.entrySet().stream()
            .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
            .map(key -> new Heat.Key(key.getKey(), rounding.applyAsDouble(key.getValue())))
            .toList());
  }
}
