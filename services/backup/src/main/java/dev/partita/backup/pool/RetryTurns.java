package dev.partita.backup.pool;

import java.util.concurrent.TimeUnit;

/**
 * Queues the retries of many tables, so that an outage leaves threads and processors to the rest of
 * the node. No turn is more than a minute away. Thread-safe.
 */
public final class RetryTurns {
  private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  private long reservedNanos;
  private long reservedAtNanos;

  /**
   * Takes the next turn, and keeps the following one away for {@code turnNanos}.
   *
   * @return the nanoseconds until this turn
   */
  public synchronized long reserve(long nowNanos, long turnNanos) {
    long elapsed = Math.max(0, nowNanos - reservedAtNanos);
    long wait = Math.max(0, reservedNanos - elapsed);
    reservedAtNanos = nowNanos;
    reservedNanos = Math.min(WAIT_NANOS_MAX, wait + turnNanos);
    return wait;
  }
}
