package dev.partita.replication.ratis.comparison;

import java.time.Duration;

/**
 * When a replica compares its group, if it leads: like the scrub, one minute after it was opened
 * and then every six hours. Thread-safe.
 */
public final class ComparisonSchedule {
  private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long INTERVAL_NANOS = Duration.ofHours(6).toNanos();

  private long dueNanos;

  /** Since when a comparison of all replicas is owed. */
  private long owedSinceNanos;

  private long retryNanos = RETRY_NANOS;

  public ComparisonSchedule(long nowNanos) {
    dueNanos = nowNanos + RETRY_NANOS;
    owedSinceNanos = dueNanos;
  }

  public synchronized boolean isDue(long nowNanos) {
    return nowNanos - dueNanos >= 0;
  }

  /**
   * Whether to wait for a replica that does not respond. During a restart or an upgrade, comparing
   * the others would read everything again later, and could find no majority.
   */
  public synchronized boolean needsAll(long nowNanos) {
    return nowNanos - owedSinceNanos < INTERVAL_NANOS;
  }

  /** Some node has compared all replicas. */
  public synchronized void completed(long nowNanos) {
    dueNanos = nowNanos + INTERVAL_NANOS;
    owedSinceNanos = dueNanos;
    retryNanos = RETRY_NANOS;
  }

  /** This replica's attempt has ended. Unless it was completed, it is repeated. */
  public synchronized void attempted(long startNanos, long nowNanos) {
    if (!isDue(nowNanos)) {
      return;
    }
    if (!needsAll(startNanos)) {
      owedSinceNanos = nowNanos;
    }
    // Attempts that fail late have read much, and must not run back to back.
    boolean wasCostly = nowNanos - startNanos > RETRY_NANOS;
    retryNanos = wasCostly ? Math.min(INTERVAL_NANOS, 2 * retryNanos) : RETRY_NANOS;
    dueNanos = nowNanos + retryNanos;
  }

  /** The running checksums have differed. */
  public synchronized void makeDue(long nowNanos) {
    dueNanos = nowNanos;
  }
}
