package dev.partita.bench.latency;

import dev.partita.bench.compare.ComparisonSettings;
import java.time.Duration;
import java.util.Set;

/**
 * The settings of the rows.
 *
 * @param busyItems the size of the table beside the quiet one
 */
public record LatencySettings(
    Set<LatencyRow> rows,
    ComparisonSettings.Programs programs,
    ComparisonSettings.Timing timing,
    ComparisonSettings.Sizes sizes,
    long busyItems) {

  /** Checks the ranges. */
  public LatencySettings {
    rows = Set.copyOf(rows);
    require(busyItems >= 1 && busyItems <= Items.KEYS_MAX, "the busy items must be 1 to 10^10");
  }

  /** The same share of the warm-up as a single server gets in the other rows. */
  Duration warmUp() {
    return timing.warmUp().dividedBy(5);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
