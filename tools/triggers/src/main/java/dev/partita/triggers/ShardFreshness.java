package dev.partita.triggers;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * Estimates up to which moment a shard was read. The Streams API has no such signal, so this is the
 * time of the newest record, or of the first of two consecutive empty pages.
 */
final class ShardFreshness {
  /** The allowance for a change to appear in its stream. */
  private static final Duration PROPAGATION = Duration.ofMillis(500);

  private OptionalLong emptyAtNanos = OptionalLong.empty();
  private OptionalLong throughNanos = OptionalLong.empty();

  /**
   * Takes note of a page.
   *
   * @param sentNanos the monotonic time before the request
   * @param serverTime of the response, rounded down to the second
   */
  void read(RecordsPage page, long sentNanos, Instant serverTime) {
    if (page.records().isEmpty()) {
      emptyAtNanos.ifPresent(
          nanos -> throughNanos = OptionalLong.of(nanos - PROPAGATION.toNanos()));
      emptyAtNanos = OptionalLong.of(sentNanos);
    } else {
      Instant newest = page.records().getLast().createdAt();
      Duration age = Duration.between(newest, serverTime.plusSeconds(1));
      throughNanos = OptionalLong.of(sentNanos - Math.max(age.toNanos(), PROPAGATION.toNanos()));
      emptyAtNanos = OptionalLong.empty();
    }
  }

  OptionalLong throughNanos() {
    return throughNanos;
  }
}
