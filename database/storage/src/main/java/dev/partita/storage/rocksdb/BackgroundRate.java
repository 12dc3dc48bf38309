package dev.partita.storage.rocksdb;

import org.rocksdb.RateLimiter;

/**
 * Limits how fast the flushes and compactions of a node write, so that their bursts do not delay
 * the log's fsyncs. Thread-safe.
 *
 * <p>The limit follows the demand, so it does not lower sustained ingest. RocksDB's auto-tuning is
 * not used: it takes seconds to react, and stops rising when compactions also spend time on
 * verifying their files.
 */
final class BackgroundRate implements AutoCloseable {
  static final long FLOOR_BYTES_PER_SECOND = 64L << 20;

  /** Above the write amplification of a store of a terabyte. */
  static final int AMPLIFICATION_MAX = 32;

  /** Pending compactions may be completed within this time. */
  static final int CATCH_UP_SECONDS = 30;

  /** Finite, because RocksDB keeps the credit of a refill after the rate is lowered. */
  private static final long LIFTED_BYTES_PER_SECOND = 2L << 30;

  private static final long REFILL_MICROS = 20_000;

  /** The time constant of the moving average of the ingest. */
  private static final double AVERAGE_SECONDS = 2;

  private static final double NANOS_PER_SECOND = 1e9;

  final RateLimiter limiter = new RateLimiter(LIFTED_BYTES_PER_SECOND, REFILL_MICROS);

  /** Until the first update, the pending compactions are unknown. */
  private long bytesPerSecond = LIFTED_BYTES_PER_SECOND;

  private double recentBytes;
  private long updatedAtNanos;
  private int waiters;

  /** Adapts the limit after {@code writtenBytes} more have been written to the stores. */
  synchronized void update(long nowNanos, long writtenBytes, long pendingCompactionBytes) {
    double seconds = Math.max(0, nowNanos - updatedAtNanos) / NANOS_PER_SECOND;
    updatedAtNanos = nowNanos;
    recentBytes = recentBytes * Math.exp(-seconds / AVERAGE_SECONDS) + writtenBytes;
    bytesPerSecond =
        FLOOR_BYTES_PER_SECOND
            + (long) (AMPLIFICATION_MAX * recentBytes / AVERAGE_SECONDS)
            + pendingCompactionBytes / CATCH_UP_SECONDS;
    apply();
  }

  /** Lifts the limit until {@link #restore}, while a caller waits for a flush. */
  synchronized void lift() {
    waiters++;
    apply();
  }

  synchronized void restore() {
    waiters--;
    apply();
  }

  private void apply() {
    // A store that is closed too late must not touch freed memory.
    if (limiter.isOwningHandle()) {
      limiter.setBytesPerSecond(
          Math.max(bytesPerSecond, waiters > 0 ? LIFTED_BYTES_PER_SECOND : 0));
    }
  }

  @Override
  public synchronized void close() {
    limiter.close();
  }
}
