package dev.partita.base.retry;

import dev.partita.base.RandomSource;

/**
 * Exponential backoff: a delay that doubles with each failure, up to a limit.
 *
 * @param initialMillis the first delay
 * @param maxMillis the limit of every delay, including the first
 */
public record Backoff(long initialMillis, long maxMillis) {

  /** Rejects negative delays. */
  public Backoff {
    if (initialMillis < 0 || maxMillis < 0) {
      throw new IllegalArgumentException(
          "negative backoff: initialMillis=" + initialMillis + " maxMillis=" + maxMillis);
    }
  }

  /**
   * Returns the delay before the next attempt.
   *
   * @param failures the consecutive failures before the latest one; 0 gives the initial delay
   */
  public long delayMillis(int failures) {
    return delay(initialMillis, maxMillis, failures);
  }

  /**
   * Returns the delay that follows {@code previousMillis}, for a caller that keeps its last delay
   * instead of a count. It is at least the initial delay, which follows 0.
   */
  public long nextMillis(long previousMillis) {
    return Math.max(delayMillis(0), delay(previousMillis, maxMillis, 1));
  }

  /** Like {@link #delayMillis}, in the unit of the arguments. */
  public static long delay(long initial, long max, int failures) {
    if (failures < 0) {
      throw new IllegalArgumentException("negative failure count: failures=" + failures);
    }
    // A shift distance is taken modulo 64, so it must be limited.
    int doublings = Math.min(failures, Long.SIZE - 1);
    return initial > (max >> doublings) ? max : initial << doublings;
  }

  /** Shortens a delay by up to half, so that callers that failed together retry apart. */
  public static long withJitter(long delay, RandomSource random) {
    long half = delay / 2;
    return half + Math.floorMod(random.nextLong(), delay - half + 1);
  }
}
