package dev.partita.engine.controlplane;

import java.time.Duration;
import java.util.Optional;

/**
 * Estimates a job's remaining time from its mean rate.
 *
 * @param doneAtStart the items that were done before the job was resumed
 */
record TimeLeft(long startNanos, long doneAtStart) {
  /** Rounded up to seconds. Empty without progress, or unless more items are known to remain. */
  Optional<Duration> estimate(long nowNanos, long done, long total) {
    if (done <= doneAtStart || done >= total) {
      return Optional.empty();
    }
    double seconds = (nowNanos - startNanos) / 1e9 * (total - done) / (done - doneAtStart);
    return Optional.of(Duration.ofSeconds((long) Math.ceil(seconds)));
  }
}
