package dev.partita.replication.ratis;

import dev.partita.base.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The current pass of a snapshot that a replica fetches. Further passes may follow.
 *
 * @param totalBytes what was missing when the pass began
 * @param secondsLeft at the rate of the last seconds; null while nothing arrives
 * @param obstacle why the pass was not started; null if it runs
 */
@Internal
public record SnapshotProgress(
    String source,
    long fetchedBytes,
    long totalBytes,
    @Nullable Long secondsLeft,
    @Nullable String obstacle) {

  /** Null unless the replica fetches a snapshot. Does not block. */
  public static @Nullable SnapshotProgress of(RatisLog log) {
    return log.repair().progress();
  }
}
