package dev.partita.replication.ratis.comparison;

import dev.partita.base.Clock;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.Snapshot;
import dev.partita.storage.StoreClosedException;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One replica's scan of a range, from its announcement to its digest. Thread-safe. */
final class RangeScan {
  private static final long BYTES_PER_SECOND = 32L << 20;

  /** Small rows and busy machines make a scan slow: it then uses a fifth of a processor. */
  private static final int PAUSE_FACTOR = 4;

  private static final long PAUSE_NANOS_MAX = 200_000_000;

  private final RangeDigest.Range range;
  private final Clock clock;
  private final double speed;

  private @Nullable Snapshot snapshot;
  private @Nullable RangeDigest digest;
  private @Nullable String failure;

  /** Confined to the scanning thread. */
  private long resumedAtNanos;

  /** {@code speed} divides the pauses. */
  RangeScan(RangeDigest.Range range, Clock clock, double speed) {
    this.speed = speed;
    this.range = range;
    this.clock = clock;
  }

  /** Takes the snapshot, while no entry is applied. A repeated marker has no effect. */
  synchronized void start(KeyValueStore store, Executor scans) {
    if (snapshot != null || failure != null) {
      return;
    }
    try {
      long reclaims = store.reclaimCount();
      Snapshot taken = store.snapshot();
      snapshot = taken;
      scans.execute(() -> scan(store, taken, reclaims));
    } catch (StoreClosedException closed) {
      failure = "its store was closed";
    }
  }

  private void scan(KeyValueStore store, Snapshot taken, long reclaims) {
    try (taken) {
      resumedAtNanos = clock.monotonicNanos();
      RangeDigest found = RangeDigest.of(taken, range, this::pace);
      synchronized (this) {
        digest = store.reclaimCount() == reclaims ? found : found.unreliable();
      }
    } catch (RuntimeException failed) {
      cancel("its scan failed: " + failed.getMessage());
    }
  }

  private void pace(long bytes) {
    long busyNanos = clock.monotonicNanos() - resumedAtNanos;
    LockSupport.parkNanos(
        (long)
            Math.max(
                bytes * 1e9 / (speed * BYTES_PER_SECOND) - busyNanos,
                Math.min(PAUSE_NANOS_MAX, PAUSE_FACTOR * busyNanos) / speed));
    resumedAtNanos = clock.monotonicNanos();
    synchronized (this) {
      if (failure != null) {
        throw new StoreClosedException(failure);
      }
    }
  }

  synchronized boolean isStarted() {
    return snapshot != null;
  }

  /** Null while the scan has not finished. */
  synchronized @Nullable RangeDigest digest() throws IOException {
    if (failure != null) {
      throw new IOException(failure);
    }
    return digest;
  }

  /** Releases the snapshot, which would keep the store from closing. */
  void cancel(String reason) {
    Snapshot taken;
    synchronized (this) {
      failure = failure == null ? reason : failure;
      taken = snapshot;
    }
    if (taken != null) {
      taken.close();
    }
  }
}
