package dev.partita.backup.kinesis;

import dev.partita.base.Internal;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** What all Kinesis deliveries of a process share: heap, and time for retries. Thread-safe. */
@Internal
public final class DeliveryLimits {
  /** A page of changes, a batch of their records, and the SDK's copies of it in Base64. */
  static final long BYTES_PER_BATCH = 12L << 20;

  /** Attempts that fail get one part in this many of the time of one thread. */
  private static final int RETRY_SHARE = 2;

  private static final long RETRY_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  private final Semaphore batches;
  private long reservedNanos;
  private long reservedAtNanos;

  /** Limits for a share of the heap. One batch always fits. */
  public DeliveryLimits(long heapBytes) {
    int count = Math.clamp(heapBytes / BYTES_PER_BATCH, 1, Integer.MAX_VALUE);
    this.batches = new Semaphore(count, /* fair= */ true);
  }

  /** Waits until the heap for one batch is free. */
  void acquire() throws InterruptedIOException {
    try {
      batches.acquire();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  void release() {
    batches.release();
  }

  /**
   * Queues the retry of a failed attempt behind those of other tables, so that failing tables leave
   * the threads to the others.
   *
   * @return the nanoseconds until its turn
   */
  synchronized long reserveRetry(long nowNanos, long attemptNanos) {
    long elapsed = Math.max(0, nowNanos - reservedAtNanos);
    long wait = Math.max(0, reservedNanos - elapsed);
    reservedAtNanos = nowNanos;
    reservedNanos = Math.min(RETRY_NANOS_MAX, wait + RETRY_SHARE * attemptNanos);
    return wait;
  }
}
