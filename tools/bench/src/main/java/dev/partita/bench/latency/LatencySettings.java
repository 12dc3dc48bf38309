package dev.partita.bench.latency;

import dev.partita.bench.compare.ComparisonSettings;
import dev.partita.bench.harness.Items;
import dev.partita.bench.harness.StorageOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The settings of the rows.
 *
 * @param busyItems the size of the table beside the quiet one
 * @param chart gets the sweep as SVG
 */
public record LatencySettings(
    Set<LatencyRow> rows,
    ComparisonSettings.Programs programs,
    ComparisonSettings.Timing timing,
    ComparisonSettings.Sizes sizes,
    long busyItems,
    int busyItemBytes,
    Queue queue,
    Large large,
    Optional<Path> chart) {

  /** Checks the ranges. */
  public LatencySettings {
    rows = Set.copyOf(rows);
    require(busyItems >= 1 && busyItems <= Items.KEYS_MAX, "the busy items must be 1 to 10^10");
    require(
        busyItemBytes >= 100 && busyItemBytes <= 400_000,
        "a busy item must have 100 to 400,000 bytes");
    require(
        !large.directReads || !Collections.disjoint(rows, LatencyRow.LARGE),
        "--direct-reads needs the row growth or soak");
    // Without overwrites, a read would meet only one level of data files.
    require(
        large.sortedFill.isEmpty() || rows.contains(LatencyRow.SOAK),
        "--sorted-fill needs the row soak");
    require(chart.isEmpty() || rows.contains(LatencyRow.SWEEP), "--chart needs the row sweep");
    chart.ifPresent(file ->
        require(
            !Files.isDirectory(file) && Files.isDirectory(file.resolveSibling(".")),
            "--chart must name a file in an existing directory"));
  }

  /**
   * The row {@link LatencyRow#QUEUE}.
   *
   * @param pause between the last delete and the first Query
   */
  public record Queue(long deletes, Duration pause) {
    /** Checks the ranges. */
    public Queue {
      require(deletes >= 1 && deletes <= 100_000_000, "the deletes must be 1 to 10^8");
      require(!pause.isNegative(), "the pause is negative");
    }
  }

  /**
   * The rows {@link LatencyRow#GROWTH} and {@link LatencyRow#SOAK}.
   *
   * @param directReads whether the servers bypass the page cache
   * @param sortedFill the server's hash of partition keys, if the fill is to follow it
   * @param soakRate items per second
   */
  public record Large(
      long items,
      boolean directReads,
      Optional<ToLongFunction<byte[]>> sortedFill,
      Duration soak,
      double soakRate) {
    /** Checks the ranges. */
    public Large {
      require(items >= 10 && items <= Items.KEYS_MAX, "the large items must be 10 to 10^10");
      require(
          sortedFill.isEmpty() || items <= StorageOrder.KEYS_MAX,
          "--sorted-fill takes up to 2^30 items");
      require(soak.toSeconds() >= Soak.INTERVALS, "the soak must last at least 15 s");
      require(soakRate >= 25 && soakRate <= 10_000_000, "the soak's rate must be 25 to 10^7");
    }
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
