package dev.partita.storage.rocksdb;

import dev.partita.base.Clock;
import dev.partita.storage.StorageException;
import dev.partita.storage.StoreClosedException;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts the threads that are using a store, so that its native memory is freed only after the last
 * one has finished.
 *
 * <p>Entering takes one atomic increment on a counter that few threads share. A reader first counts
 * itself, then checks whether the store is closing. The closing thread first marks the store as
 * closing, then checks the counters. Both are sequentially consistent, so at least one sees the
 * other.
 */
final class Leases {
  private static final int STRIPES = 16;

  /** The distance between two counters in longs, so that no two share a cache line. */
  private static final int SPACING = 16;

  private static final long POLL_NANOS = 100_000;

  private final String name;
  private final AtomicLongArray counters = new AtomicLongArray(STRIPES * SPACING);
  private volatile boolean closing;

  Leases(String name) {
    this.name = name;
  }

  /**
   * Enters the store. Pass the result to {@link #exit}.
   *
   * @throws StoreClosedException if the store is closing or closed
   */
  int enter() {
    int stripe = (int) (Thread.currentThread().threadId() % STRIPES) * SPACING;
    counters.incrementAndGet(stripe);
    if (closing) {
      counters.decrementAndGet(stripe);
      throw new StoreClosedException("store " + name + " is closed");
    }
    return stripe;
  }

  void exit(int stripe) {
    counters.decrementAndGet(stripe);
  }

  /**
   * Refuses new readers and waits until the present ones have finished.
   *
   * @throws StorageException if that takes longer than {@code nanosMax}
   */
  void drain(Clock clock, long nanosMax) {
    closing = true;
    long start = clock.monotonicNanos();
    while (inside() > 0) {
      if (clock.monotonicNanos() - start > nanosMax) {
        throw new StorageException(
            "failed to close store %s: %d readers or cursors are still open"
                .formatted(name, inside()),
            null);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private long inside() {
    long sum = 0;
    for (int stripe = 0; stripe < STRIPES; stripe++) {
      sum += counters.get(stripe * SPACING);
    }
    return sum;
  }
}
