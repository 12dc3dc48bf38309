package dev.partita.engine.group;

import dev.partita.model.Item;
import org.jspecify.annotations.Nullable;

/**
 * A write or deletion of one row of a global index.
 *
 * @param sequence of the change that it comes from
 * @param key of the row
 * @param row null if the row is deleted
 * @param replacedBytes the size of the row that is replaced, {@link #NO_ROW}, or {@link #UNKNOWN}
 *     if the index partition must read it
 * @param cost how the index is charged
 */
public record IndexRowWrite(
    long sequence, byte[] key, @Nullable Item row, int replacedBytes, Cost cost) {
  /** How an index pays for a row. */
  public enum Cost {
    /** As for any write. */
    WRITE,

    /** The index is being filled, which is counted apart. */
    BACKFILL,

    /** The item has expired, which is free. */
    NOTHING
  }

  /** No row is replaced. */
  public static final int NO_ROW = -1;

  /** A row may be replaced: the index is being filled, or the row may have been written before. */
  public static final int UNKNOWN = -2;

  boolean mustLook() {
    return replacedBytes == UNKNOWN;
  }
}
