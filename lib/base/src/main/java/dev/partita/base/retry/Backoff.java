package dev.partita.base.retry;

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
    if (failures < 0) {
      throw new IllegalArgumentException("negative failure count: failures=" + failures);
    }
    // A shift distance is taken modulo 64, so it must be limited.
    int doublings = Math.min(failures, Long.SIZE - 1);
    return initialMillis > (maxMillis >> doublings) ? maxMillis : initialMillis << doublings;
  }
}
