package dev.partita.storage.rocksdb;

import org.rocksdb.RateLimiter;

/**
 * Limits how fast the flushes and compactions of a node write, so that their bursts do not delay
 * the log's fsyncs. Thread-safe.
 *
 * <p>The limit follows the demand, so it does not lower the clients' ingest. RocksDB's auto-tuning
 * is not used: it takes seconds to react, and stops rising when compactions also spend time on
 * verifying their files.
 */
final class BackgroundRate implements AutoCloseable {
  static final long FLOOR_BYTES_PER_SECOND = 64L << 20;

  /** Above the write amplification of a store of a terabyte. */
  static final int AMPLIFICATION_MAX = 32;

  /** Covers the flush of paced bytes, and a part of their compaction. */
  private static final double PACED_AMPLIFICATION_MIN = 1.25;

  /** Pending compactions may be completed within this time. */
  static final int CATCH_UP_SECONDS = 30;

  /** Finite, because RocksDB keeps the credit of a refill after the rate is lowered. */
  private static final long LIFTED_BYTES_PER_SECOND = 2L << 30;

  /**
   * The credit of one refill is written in a burst. A late refill loses credit, so short periods
   * need precise timers.
   */
  private static final long REFILL_MICROS =
      "Linux".equals(System.getProperty("os.name")) ? 2_000 : 20_000;

  /** Each file in level 0 beyond these allows paced bytes to be written once more. */
  private static final int LEVEL_0_FILES_USUAL =
      LevelShape.ITEMS_FACTOR_MAX * LevelShape.LEVEL_0_FILES + 3;

  /** The time constant of the moving average of the ingest. */
  private static final double AVERAGE_SECONDS = 2;

  private static final double NANOS_PER_SECOND = 1e9;

  final RateLimiter limiter = new RateLimiter(LIFTED_BYTES_PER_SECOND, REFILL_MICROS);

  /** Until the first update, the pending compactions are unknown. */
  private long bytesPerSecond = LIFTED_BYTES_PER_SECOND;

  private double recentBytes;
  private double recentPacedBytes;
  private long newPacedBytes;
  private long updatedAtNanos;
  private int waiters;

  /**
   * Marks written bytes as bulk work beside clients. It waits for the store instead of causing a
   * stall, so it raises the limit only as far as compactions need.
   */
  synchronized void paced(long bytes) {
    newPacedBytes += bytes;
  }

  /**
   * Adapts the limit after {@code writtenBytes} more have been written to the stores.
   *
   * @param level0Files of the store that has the most
   */
  synchronized void update(
      long nowNanos, long writtenBytes, long pendingCompactionBytes, int level0Files) {
    double seconds = Math.max(0, nowNanos - updatedAtNanos) / NANOS_PER_SECOND;
    updatedAtNanos = nowNanos;
    double kept = Math.exp(-seconds / AVERAGE_SECONDS);
    recentBytes = recentBytes * kept + writtenBytes;
    recentPacedBytes = recentPacedBytes * kept + newPacedBytes;
    newPacedBytes = 0;
    double pacedAmplification =
        Math.clamp(
            1.0 + level0Files - LEVEL_0_FILES_USUAL, PACED_AMPLIFICATION_MIN, AMPLIFICATION_MAX);
    double demand =
        AMPLIFICATION_MAX * Math.max(0, recentBytes - recentPacedBytes)
            + pacedAmplification * recentPacedBytes;
    bytesPerSecond =
        FLOOR_BYTES_PER_SECOND
            + (long) (demand / AVERAGE_SECONDS)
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
