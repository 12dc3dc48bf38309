package dev.partita.vector.graph;

import dev.partita.base.Clock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Slows the threads that build graphs while the node serves short requests: together they then use
 * a quarter of the processors. Thread-safe.
 */
final class Pacer {
  private static final long SLICE_NANOS = 250_000;

  /** A longer time between two calls was not spent on a graph. */
  private static final long WORK_NANOS_MAX = 5_000_000;

  private final Clock clock;
  private final BooleanSupplier expectsShortRequests;
  private final double processors;
  private final ThreadLocal<Long> sliceStart = new ThreadLocal<>();

  /** When all work so far would have ended at the allowed rate. */
  private long paidUntilNanos;

  Pacer(Clock clock, BooleanSupplier expectsShortRequests, int availableProcessors) {
    this.clock = clock;
    this.expectsShortRequests = expectsShortRequests;
    this.processors = availableProcessors / 4.0;
    this.paidUntilNanos = clock.monotonicNanos();
  }

  /** Pauses the caller if it has used its slice. */
  void pause() {
    long now = clock.monotonicNanos();
    Long start = sliceStart.get();
    if (start != null && now - start < SLICE_NANOS) {
      return;
    }
    if (start != null && expectsShortRequests.getAsBoolean()) {
      LockSupport.parkNanos(charge(Math.min(now - start, WORK_NANOS_MAX), now));
    }
    sliceStart.set(clock.monotonicNanos());
  }

  /** Returns how long the caller must pause for {@code workNanos} of work that ended now. */
  synchronized long charge(long workNanos, long nowNanos) {
    long debt = Math.max(paidUntilNanos - nowNanos, -workNanos);
    paidUntilNanos = nowNanos + debt + (long) (workNanos / processors);
    return paidUntilNanos - nowNanos;
  }
}
