package dev.partita.engine.metadata;

import java.time.Duration;

/**
 * When the provisioned throughput of a table or global index was changed. Times are milliseconds
 * since 1970, 0 for never.
 *
 * @param decreases how many there were on the day of the last one, in UTC
 */
public record ThroughputChanges(long lastIncrease, long lastDecrease, int decreases) {
  /** Of throughput that was never changed. */
  public static final ThroughputChanges NONE = new ThroughputChanges(0, 0, 0);

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /** How many decreases there were today, in UTC. */
  public int decreasesToday(long now) {
    return lastDecrease != 0
            && Math.floorDiv(lastDecrease, DAY_MILLIS) == Math.floorDiv(now, DAY_MILLIS)
        ? decreases
        : 0;
  }

  /** These and one that raises or lowers units, or does both, which counts once for each. */
  public ThroughputChanges with(boolean isIncrease, boolean isDecrease, long now) {
    return new ThroughputChanges(
        isIncrease ? now : lastIncrease,
        isDecrease ? now : lastDecrease,
        isDecrease ? decreasesToday(now) + 1 : decreases);
  }
}
