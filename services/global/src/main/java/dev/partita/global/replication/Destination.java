package dev.partita.global.replication;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * What all senders of a node to one region share, so that an outage costs the same memory and the
 * same rate of retries with any number of tables. Thread-safe.
 */
final class Destination {
  private static final long RETRY_GAP_MILLIS = 50;
  private static final long LASTING_FAILURE_MILLIS = 5_000;
  private static final int CREDITS_MAX = 16;

  /** The bytes of the batches that are being read or are in flight. */
  final Semaphore budget = new Semaphore(SendWindow.REGION_BYTES_MAX, /* fair= */ true);

  /** Two queues, so that tables which keep failing do not delay one that has met a split. */
  private final Semaphore recent = new Semaphore(1, /* fair= */ true);

  private final Semaphore lasting = new Semaphore(1, /* fair= */ true);

  /** Retries that may start without a gap. */
  private final Semaphore credits = new Semaphore(0);

  /** Waits for the turn of a sender that has been failing for so long. */
  void awaitRetry(long failingMillis) throws InterruptedException {
    Semaphore queue = failingMillis < LASTING_FAILURE_MILLIS ? recent : lasting;
    queue.acquire();
    try {
      var _ = credits.tryAcquire(RETRY_GAP_MILLIS, TimeUnit.MILLISECONDS);
    } finally {
      queue.release();
    }
  }

  /** A retry has succeeded. It admits two more, so an outage ends for all tables quickly. */
  synchronized void recovered() {
    credits.release(Math.min(2, CREDITS_MAX - credits.availablePermits()));
  }
}
