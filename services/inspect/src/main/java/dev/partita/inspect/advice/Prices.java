package dev.partita.inspect.advice;

import dev.partita.base.ListPrices;
import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;

/** Monthly costs in US dollars, at {@link ListPrices}. */
final class Prices {
  static final double MONTH_SECONDS = 730 * 3_600;

  /** What auto scaling aims for by default. */
  static final double UTILIZATION = 0.7;

  /** The read units that cost as much as a write unit. */
  static final double READS_PER_WRITE =
      ListPrices.MILLION_WRITE_UNITS / ListPrices.MILLION_READ_UNITS;

  private static final double READ_REQUEST = ListPrices.MILLION_READ_UNITS / 1e6;
  private static final double WRITE_REQUEST = ListPrices.MILLION_WRITE_UNITS / 1e6;
  private static final double READ_UNIT_MONTH = ListPrices.READ_UNIT_HOUR * 730;
  private static final double WRITE_UNIT_MONTH = ListPrices.WRITE_UNIT_HOUR * 730;

  private static final double GIGABYTE = 1 << 30;

  private Prices() {}

  /** A month of storing so many bytes. */
  static double storage(long bytes) {
    return bytes / GIGABYTE * ListPrices.GIGABYTE_MONTH;
  }

  /** A month of vector searches that are charged so many bytes a second. */
  static double searches(double bytes) {
    return MONTH_SECONDS * bytes / GIGABYTE * ListPrices.GIGABYTE_SEARCHED;
  }

  /** A month of one request of a pattern a second. */
  static double of(AccessPattern pattern) {
    return onDemand(pattern.units(Count.READ_HALF_UNITS), pattern.units(Count.WRITE_HALF_UNITS))
            / Math.max(1, pattern.count(Count.EXECUTED) + pattern.count(Count.CACHE_HITS))
        + searches((double) pattern.count(Count.SEARCHED_BYTES))
            / Math.max(1, pattern.count(Count.METERED_SEARCHES));
  }

  /** A month of so many units a second, on demand. */
  static double onDemand(double readUnits, double writeUnits) {
    return MONTH_SECONDS * (readUnits * READ_REQUEST + writeUnits * WRITE_REQUEST);
  }

  /** A month of this capacity. */
  static double provisioned(long readCapacity, long writeCapacity) {
    return readCapacity * READ_UNIT_MONTH + writeCapacity * WRITE_UNIT_MONTH;
  }
}
