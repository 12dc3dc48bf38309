package dev.partita.server.heat.history;

import java.util.List;

/**
 * A span of the past, divided into periods. The last period may be shorter than the others.
 *
 * @param start seconds since 1970
 * @param end seconds since 1970, exclusive
 * @param step the seconds of a period
 */
public record HeatWindow(long start, long end, int step) {
  /** How long heat is kept. */
  public static final int SECONDS_MAX = 900;

  private static final List<Integer> STEPS = List.of(1, 2, 5, 15, 60, 300);
  private static final int PERIODS_MAX = 180;

  /** Bounds a response: the periods times the partitions. */
  private static final int CELLS_MAX = 6_000;

  /** The last {@code seconds} before {@code end}, in the finest step that the limits allow. */
  public static HeatWindow before(long end, int seconds, int partitions) {
    int periods = Math.min(PERIODS_MAX, CELLS_MAX / Math.max(1, partitions));
    int step =
        STEPS.stream().filter(each -> seconds <= each * periods).findFirst().orElse(SECONDS_MAX);
    // Aligned periods keep their figures from one request to the next.
    return new HeatWindow(Math.floorDiv(end - seconds, step) * step, end, step);
  }

  /** The number of periods. */
  public int periods() {
    return (int) Math.ceilDiv(end - start, step);
  }

  /** The seconds of the period that starts at {@code time}. */
  public long secondsAt(long time) {
    return Math.min(step, end - time);
  }
}
