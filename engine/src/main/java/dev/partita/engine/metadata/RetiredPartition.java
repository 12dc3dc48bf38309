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
 */
public record RetiredPartition(
    PartitionPlacement placement, long retired, @Nullable KeyRange moved) {
  /** A partition that was split. */
  public RetiredPartition(PartitionPlacement placement, long retired) {
    this(placement, retired, null);
  }
}
