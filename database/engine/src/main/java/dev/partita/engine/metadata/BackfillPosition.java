package dev.partita.engine.metadata;

import dev.partita.base.Bytes;
import dev.partita.engine.group.PartitionId;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a backfill in one partition of its table.
 *
 * @param purpose what the backfill is for: the number of the global index that it fills, or {@link
 *     #TIME_TO_LIVE} if it marks items with their expiry time
 * @param partition of the table
 * @param lastKey items up to this storage key are done; null before the first
 * @param itemsDone how many items are done
 * @param finished whether nothing is left to do
 */
public record BackfillPosition(
    int purpose, PartitionId partition, @Nullable Bytes lastKey, long itemsDone, boolean finished) {
  /** The purpose of a backfill that marks items for time to live; no index has this number. */
  public static final int TIME_TO_LIVE = 0;
}
