package dev.partita.migrate.remote;

import dev.partita.base.Clock;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket for read units. A request may overdraw it, and later ones wait for the debt.
 * Throttling halves the rate, which then recovers linearly. Thread-safe.
 */
final class ReadPacer {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double RECOVERY_SECONDS = 30;
  private static final double SLOWDOWN_MAX = 32;

  /** A consistent page of 1 MB. */
  private static final double PAGE_UNITS_MAX = 256;

  private final double budget;
  private final Clock clock;
  private double rate;
  private double balance;
  private long refilledNanos;
  private long slowedNanos;
  private OptionalLong limitedNanos = OptionalLong.empty();

  /** A pacer for {@code budget} units per second. */
  ReadPacer(double budget, Clock clock) {
    this.budget = budget;
    this.clock = clock;
    rate = budget;
    refilledNanos = clock.monotonicNanos();
    slowedNanos = refilledNanos - TimeUnit.SECONDS.toNanos(1);
  }

  /** Waits for a request's turn and charges its estimated cost. */
  void acquire(double units) throws InterruptedException {
    for (long nanos = tryAcquire(units); nanos > 0; nanos = tryAcquire(units)) {
      TimeUnit.NANOSECONDS.sleep(nanos);
    }
  }

  /** Charges the estimate and returns 0, or returns how long to wait. */
  synchronized long tryAcquire(double units) {
    long now = clock.monotonicNanos();
    double seconds = (double) (now - refilledNanos) / NANOS_PER_SECOND;
    refilledNanos = now;
    balance = Math.min(rate / 2, balance + rate * seconds);
    rate = Math.min(budget, rate + budget * seconds / RECOVERY_SECONDS);
    if (balance < 0) {
      if (rate >= budget) {
        limitedNanos = OptionalLong.of(now);
      }
      // Not for long: an estimate may be refunded meanwhile.
      return 1 + (long) (Math.min(-balance / rate, 0.1) * NANOS_PER_SECOND);
    }
    balance -= units;
    return 0;
  }

  /** Whether the budget, as opposed to throttling, has delayed a request since this time. */
  synchronized boolean hasWaitedSince(long nanos) {
    return limitedNanos.isPresent() && limitedNanos.getAsLong() - nanos >= 0;
  }

  /** Replaces an estimate by the real cost. */
  synchronized void settle(double estimated, double consumed) {
    balance += estimated - consumed;
  }

  /** Slows down, once for all requests that are throttled within a second. */
  synchronized void throttled() {
    long now = clock.monotonicNanos();
    if (now - slowedNanos >= TimeUnit.SECONDS.toNanos(1)) {
      slowedNanos = now;
      rate = Math.max(budget / SLOWDOWN_MAX, rate / 2);
    }
  }

  /** The most that one request should cost: half a second of the rate. */
  synchronized double requestUnits() {
    return Math.clamp(rate / 2, 1, PAGE_UNITS_MAX);
  }
}
