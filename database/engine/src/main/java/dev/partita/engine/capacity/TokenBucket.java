package dev.partita.engine.capacity;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Units that accrue at a steady rate, up to what some seconds give. It has tokens as long as its
 * balance is above zero; what is taken then may bring it far below. Thread-safe.
 *
 * <p>Kept as the moment at which the balance was or will be zero: one number says balance and debt.
 */
final class TokenBucket {
  private static final double NANOS_PER_SECOND = 1e9;

  private final AtomicLong zeroAtNanos;
  private final long burstNanos;
  private volatile double nanosPerUnit;

  /**
   * A bucket with one second of tokens.
   *
   * @param unitsPerSecond more than 0
   * @param burstSeconds how many seconds of unused units it keeps, at least 1
   */
  TokenBucket(double unitsPerSecond, int burstSeconds, long nowNanos) {
    this.nanosPerUnit = NANOS_PER_SECOND / unitsPerSecond;
    this.burstNanos = (long) (burstSeconds * NANOS_PER_SECOND);
    this.zeroAtNanos = new AtomicLong(nowNanos - (long) NANOS_PER_SECOND);
  }

  /** Gives it as many tokens as it can hold. */
  void fill(long nowNanos) {
    zeroAtNanos.set(nowNanos - burstNanos);
  }

  boolean hasTokens(long nowNanos) {
    return nowNanos - zeroAtNanos.get() > 0;
  }

  /** Takes units, and returns the moment at which the balance is zero. */
  long take(double units, long nowNanos) {
    long cost = (long) (units * nanosPerUnit);
    long earliest = nowNanos - burstNanos;
    while (true) {
      long present = zeroAtNanos.get();
      long next = (present - earliest < 0 ? earliest : present) + cost;
      if (zeroAtNanos.compareAndSet(present, next)) {
        return next;
      }
    }
  }

  /** Units that are left; below zero while a debt is repaid. */
  double balance(long nowNanos) {
    return Math.min(nowNanos - zeroAtNanos.get(), burstNanos) / nanosPerUnit;
  }

  double unitsPerSecond() {
    return NANOS_PER_SECOND / nanosPerUnit;
  }

  /** Accrues at another rate from now on. The balance stays, as far as the bucket holds it. */
  void setRate(double unitsPerSecond, long nowNanos) {
    double next = NANOS_PER_SECOND / unitsPerSecond;
    double before = nanosPerUnit;
    if (next != before) {
      nanosPerUnit = next;
      zeroAtNanos.updateAndGet(
          zeroAt -> nowNanos - (long) (Math.min(nowNanos - zeroAt, burstNanos) / before * next));
    }
  }
}
