package dev.partita.model;

/**
 * Computes capacity units of reads and writes. A request that reads or writes no bytes still costs
 * the minimum.
 *
 * <p>Source: AWS, "DynamoDB read and write operations", "Capacity unit consumption".
 */
public final class CapacityUnits {
  /** The size that one read unit covers. */
  public static final int READ_UNIT_BYTES = 4096;

  /** The size that one write unit covers. */
  public static final int WRITE_UNIT_BYTES = 1024;

  private CapacityUnits() {}

  /**
   * The units for reading {@code bytes}; eventually consistent reads cost half. For a Query or
   * Scan, {@code bytes} is the sum over all items.
   */
  public static double read(long bytes, boolean consistent) {
    double units = units(bytes, READ_UNIT_BYTES);
    return consistent ? units : units / 2;
  }

  /** The units for reading an item in a transaction: twice the normal cost. */
  public static double readTransactional(long bytes) {
    return 2.0 * units(bytes, READ_UNIT_BYTES);
  }

  /** The units for writing an item. {@code bytes} is the larger of its old and new size. */
  public static double write(long bytes) {
    return units(bytes, WRITE_UNIT_BYTES);
  }

  /** The units for writing an item in a transaction: twice the normal cost. */
  public static double writeTransactional(long bytes) {
    return 2.0 * units(bytes, WRITE_UNIT_BYTES);
  }

  private static long units(long bytes, int unit) {
    return Math.max(1, Math.ceilDiv(bytes, unit));
  }
}
