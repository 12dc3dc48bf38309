package dev.partita.engine.salvage;

import java.util.List;

/**
 * What was salvaged and what was not.
 *
 * @param tables all tables, ordered by name
 * @param lostRanges what could not be read of data files and may have held items, at most {@link
 *     #LISTED_MAX}
 * @param lostRangeCount how many these are
 * @param damagedItems items that could not be read although their file is sound, at most {@link
 *     #LISTED_MAX}
 * @param damagedItemCount how many these are
 * @param lostWrites operations of write-ahead logs that could not be read; what they wrote is as it
 *     was before, or missing
 * @param remarks what else a person should know
 */
public record SalvageReport(
    List<Table> tables,
    List<Loss> lostRanges,
    long lostRangeCount,
    List<String> damagedItems,
    long damagedItemCount,
    long lostWrites,
    List<String> remarks) {
  /** How many lost ranges, and how many damaged items, are listed. */
  public static final int LISTED_MAX = 1_000;

  /** A table in the new data directory. */
  public record Table(String name, long items) {}

  /**
   * What could not be read of a data file.
   *
   * @param what the items that it may have held
   * @param olderItems items among these that were found elsewhere, maybe as they were earlier, and
   *     are kept
   */
  public record Loss(String file, String what, long olderItems) {}
}
