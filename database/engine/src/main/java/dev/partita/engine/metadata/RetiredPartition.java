package dev.partita.engine.metadata;

import dev.partita.storage.format.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A partition that others have replaced. It holds no keys any more, but its change log can be read
 * until the records of streams in it are too old.
 *
 * @param placement where it lies, with the first hash that it had
 * @param retired milliseconds since 1970
 * @param moved the keys that left its group; null if it was split
 * @param tokensUntil until when its group may have tokens of requests on the moved keys, in
 *     milliseconds since 1970; 0 if it has none. It stays in the map at least that long
 */
public record RetiredPartition(
    PartitionPlacement placement, long retired, @Nullable KeyRange moved, long tokensUntil) {
  /** Allows for the clocks of the group and of its callers to differ. */
  private static final long SKEW_MILLIS = 60_000;

  /** A partition that was split. */
  public RetiredPartition(PartitionPlacement placement, long retired) {
    this(placement, retired, null, 0);
  }

  /** Until when, by the clock of any node, its group must be asked for tokens; 0 if never. */
  public long askedUntil() {
    return tokensUntil == 0 ? 0 : tokensUntil + SKEW_MILLIS;
  }
}
