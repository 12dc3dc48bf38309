package dev.partita.engine.move;

import dev.partita.base.Clock;

/** Paces all moves together. Thread-safe. */
final class Bandwidth {
  private static final int CHUNK_BYTES_MIN = 4 << 10;
  private static final int CHUNK_BYTES_MAX = 512 << 10;
  private static final int CHUNKS_PER_SECOND_MIN = 10;

  /** Unused time that may be made up for, so that timer delays do not lower the rate. */
  private static final long BURST_NANOS = 50_000_000;

  private final Clock clock;
  private long bytesPerSecond;
  private long paidUntilNanos;
  private long bytesUsed;

  Bandwidth(Clock clock) {
    this.clock = clock;
    this.paidUntilNanos = clock.monotonicNanos();
  }

  synchronized void set(long rate) {
    if (rate <= 0) {
      throw new IllegalArgumentException("the bandwidth of moves must be positive: " + rate);
    }
    bytesPerSecond = rate;
    paidUntilNanos = clock.monotonicNanos();
  }

  synchronized long bytesPerSecond() {
    return bytesPerSecond;
  }

  synchronized long bytesUsed() {
    return bytesUsed;
  }

  synchronized int chunkBytes() {
    return Math.clamp(bytesPerSecond / CHUNKS_PER_SECOND_MIN, CHUNK_BYTES_MIN, CHUNK_BYTES_MAX);
  }

  /** Charges a chunk, and returns the milliseconds to wait before reading the next. */
  synchronized long use(int bytes) {
    long now = clock.monotonicNanos();
    long debt =
        Math.max(paidUntilNanos - now, -BURST_NANOS) + bytes * 1_000_000_000L / bytesPerSecond;
    paidUntilNanos = now + debt;
    bytesUsed += bytes;
    return Math.max(0, debt / 1_000_000);
  }
}
