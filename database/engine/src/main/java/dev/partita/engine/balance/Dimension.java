package dev.partita.engine.balance;

import java.util.Locale;

/** What is balanced. */
enum Dimension {
  /** Capacity units per second. They count for the node that leads the group. */
  LOAD,
  /** Bytes of items and streams. They count for every node that has a replica of the group. */
  BYTES;

  private static final String UNITS = "KMGTP";

  double of(PartitionLoad partition) {
    return this == LOAD ? partition.load() : partition.bytes();
  }

  /** Whether a split would divide this dimension of a partition. */
  boolean divides(PartitionLoad partition) {
    return this == LOAD ? partition.dividesLoad() : partition.dividesBytes();
  }

  /** Nothing is balanced in this dimension unless some node has this much. */
  double minimum(BalanceSettings settings) {
    return this == LOAD ? settings.loadMin() : settings.bytesMin();
  }

  /** A verb and an amount, such as "holds 1.5 GiB". */
  String describe(double amount) {
    return this == LOAD
        ? "serves " + Math.round(amount) + " units/s"
        : "holds " + size((long) amount);
  }

  /** Such as "1.5 GiB". */
  static String size(long bytes) {
    double scaled = bytes / 1024.0;
    int unit = 0;
    for (; scaled >= 1024 && unit < UNITS.length() - 1; unit++) {
      scaled /= 1024;
    }
    return String.format(Locale.ROOT, "%.1f %ciB", scaled, UNITS.charAt(unit));
  }
}
