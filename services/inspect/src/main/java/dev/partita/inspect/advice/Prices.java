package dev.partita.inspect.advice;

/** US dollars for the Standard table class in us-east-1. */
final class Prices {
  static final double MONTH_SECONDS = 730 * 3_600;

  /** What auto scaling aims for by default. */
  static final double UTILIZATION = 0.7;

  private static final double READ_REQUEST = 0.125e-6;
  private static final double WRITE_REQUEST = 0.625e-6;
  private static final double READ_UNIT_MONTH = 0.00013 * 730;
  private static final double WRITE_UNIT_MONTH = 0.00065 * 730;

  private Prices() {}

  /** A month of so many units a second, on demand. */
  static double onDemand(double readUnits, double writeUnits) {
    return MONTH_SECONDS * (readUnits * READ_REQUEST + writeUnits * WRITE_REQUEST);
  }

  /** A month of this capacity. */
  static double provisioned(long readCapacity, long writeCapacity) {
    return readCapacity * READ_UNIT_MONTH + writeCapacity * WRITE_UNIT_MONTH;
  }
}
