package dev.partita.engine.hedge;

/** Allows hedges after the 95th percentile of the latency, for 5 % of the reads. Thread-safe. */
final class HedgePolicy {
  private static final int READS_PER_HEDGE = 20;
  private static final int CREDIT_MAX = 50 * READS_PER_HEDGE;
  private static final long DELAY_NANOS_MIN = 1_000_000;
  private static final long DELAY_NANOS_MAX = 250_000_000;
  private static final int STEP_DIVISOR = 256;

  private long delayNanos = 20_000_000;
  private int credit;

  /** The delay rises 19 times as fast as it falls, so it settles where 1 read in 20 exceeds it. */
  synchronized void record(long latencyNanos) {
    long steps = latencyNanos > delayNanos ? READS_PER_HEDGE - 1 : -1;
    delayNanos =
        Math.clamp(
            delayNanos + steps * delayNanos / STEP_DIVISOR, DELAY_NANOS_MIN, DELAY_NANOS_MAX);
    credit = Math.min(CREDIT_MAX, credit + 1);
  }

  synchronized long delayNanos() {
    return delayNanos;
  }

  synchronized boolean hasCredit() {
    return credit >= READS_PER_HEDGE;
  }

  synchronized boolean tryHedge() {
    if (!hasCredit()) {
      return false;
    }
    credit -= READS_PER_HEDGE;
    return true;
  }
}
