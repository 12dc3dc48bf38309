package dev.partita.peer;

import java.util.OptionalLong;

/**
 * How far the clock of another node is ahead, from what it shows when it answers pings. The answer
 * that took least time is the most exact, so of the last few it is the one that counts.
 */
final class ClockSkew {
  private static final int SAMPLES = 8;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final long[] aheadMillis = new long[SAMPLES];
  private final long[] tripNanos = new long[SAMPLES];
  private int count;
  private volatile Estimate best = new Estimate(0, Long.MAX_VALUE);
  private volatile OptionalLong shortestTripNanos = OptionalLong.empty();

  /**
   * What is known.
   *
   * @param aheadMillis negative if the other clock is behind
   * @param errorMillis how far that may be off; {@link Long#MAX_VALUE} if nothing is known yet
   */
  record Estimate(long aheadMillis, long errorMillis) {}

  /**
   * Adds what a ping has brought.
   *
   * @param sentNanos when the ping left, by the monotonic clock
   * @param nowNanos the same clock now
   * @param otherWallMillis what the other clock showed in between
   * @param wallMillis what the clock of this node shows now
   */
  void add(long sentNanos, long nowNanos, long otherWallMillis, long wallMillis) {
    int place = count++ % SAMPLES;
    tripNanos[place] = Math.max(0, nowNanos - sentNanos);
    aheadMillis[place] = otherWallMillis + tripNanos[place] / 2 / NANOS_PER_MILLI - wallMillis;
    int least = 0;
    for (int sample = 1; sample < Math.min(count, SAMPLES); sample++) {
      if (tripNanos[sample] < tripNanos[least]) {
        least = sample;
      }
    }
    shortestTripNanos = OptionalLong.of(tripNanos[least]);
    // Both clocks are read in whole milliseconds.
    long tripMillis = tripNanos[least] / NANOS_PER_MILLI;
    best = new Estimate(aheadMillis[least], tripMillis - tripMillis / 2 + 1);
  }

  /** Any thread. */
  OptionalLong shortestTripNanos() {
    return shortestTripNanos;
  }

  /** Any thread. */
  Estimate best() {
    return best;
  }
}
