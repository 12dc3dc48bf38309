package dev.partita.base.time;

/** An exponential moving average of durations that one long pause hardly changes. */
public final class MovingAverage {
  private static final int SMOOTHING = 8;

  private MovingAverage() {}

  /** The average after {@code sample}. It is 0 before the first one. */
  public static long next(long average, long sample) {
    return average == 0
        ? sample
        : average + Math.ceilDiv(Math.min(sample - average, average), SMOOTHING);
  }
}
