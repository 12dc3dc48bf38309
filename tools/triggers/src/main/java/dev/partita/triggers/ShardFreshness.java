package dev.partita.triggers;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Estimates up to which moment a shard was read. The Streams API has no such signal, and an
 * iterator that is behind may return any number of empty pages before its next record. So a record
 * vouches for its own time, and empty pages count only as a run: the longer, the more time the
 * iterator may have to cross. A closed shard is only current at its end.
 */
final class ShardFreshness {
  /** The allowance for a change to appear in its stream. */
  private static final Duration PROPAGATION = Duration.ofMillis(500);

  /** The run for an iterator that is known to have been at the end of the shard. */
  private static final int RUN_AT_END = 2;

  /** The run for an iterator that began somewhere before the end. */
  private static final int RUN_BEHIND = 100;

  /** The time that one empty page is assumed to cross, at least. */
  private static final Duration STRIDE = Duration.ofSeconds(10);

  /** AWS closes a shard after about four hours, so an open one has no more time to cross. */
  private static final Duration STRETCH_MAX = Duration.ofHours(4);

  /** A record that is older than this on arrival was behind the empty pages before it. */
  private static final Duration LATE = Duration.ofSeconds(5);

  private final Watermark watermark;
  private final String shardId;
  private final boolean isClosed;
  private Optional<Instant> currentAt;
  private Optional<Moment> through = Optional.empty();
  private Optional<Moment> runStart = Optional.empty();
  private boolean isBehind;
  private int run;
  private int runRequired;
  private long emptySinceRecord;
  private long emptySinceNanos;

  /**
   * One moment on two clocks.
   *
   * @param nanos on the local monotonic clock
   * @param time on the server's clock
   */
  record Moment(long nanos, Instant time) {
    Moment minus(Duration duration) {
      return new Moment(nanos - duration.toNanos(), time.minus(duration));
    }
  }

  /**
   * Starts without an estimate.
   *
   * @param currentAt no unread record is older, as far as known
   */
  ShardFreshness(Watermark watermark, StreamDescription.Shard shard, Optional<Instant> currentAt) {
    this.watermark = watermark;
    this.shardId = shard.id();
    this.isClosed = shard.closed();
    this.currentAt = currentAt;
  }

  /** Takes note of a new iterator, which may be anywhere before the end. */
  void repositioned() {
    isBehind = true;
    runStart = Optional.empty();
  }

  /**
   * Takes note of a page.
   *
   * @param sent the monotonic time before the request, and the time of the response, rounded down
   *     to the second
   */
  void read(RecordsPage page, Moment sent) {
    if (page.records().isEmpty()) {
      if (emptySinceRecord++ == 0) {
        emptySinceNanos = sent.nanos();
      }
      readEmpty(sent);
      return;
    }
    Instant now = sent.time().plusSeconds(1);
    Duration waited = Duration.between(page.records().getFirst().createdAt(), now);
    // Only the pages that were requested after the record was written have misled.
    if (waited.compareTo(LATE) > 0 && sent.nanos() - emptySinceNanos <= waited.toNanos()) {
      watermark.misled(emptySinceRecord);
    }
    Instant newest = page.records().getLast().createdAt();
    Duration age = Duration.between(newest, now);
    isBehind = age.compareTo(LATE) > 0;
    advance(new Moment(sent.nanos() - Math.max(age.toNanos(), PROPAGATION.toNanos()), newest));
    runStart = Optional.empty();
    emptySinceRecord = 0;
  }

  private void readEmpty(Moment sent) {
    if (runStart.isEmpty()) {
      Duration stretch = Duration.between(currentAt.orElse(sent.time()), sent.time());
      long seconds = Math.clamp(stretch.toSeconds(), 0, STRETCH_MAX.toSeconds());
      runRequired =
          (int) (seconds / STRIDE.toSeconds())
              + (isBehind ? Math.max(RUN_BEHIND, watermark.runBehind()) : RUN_AT_END);
      runRequired =
          Math.max(runRequired, watermark.runDemanded(shardId, sent.minus(PROPAGATION).nanos()));
      runStart = Optional.of(sent);
      run = 0;
    }
    if (++run >= runRequired && !isClosed) {
      // The pages of a run vouch for the time of the first: the others are the evidence.
      advance(runStart.orElseThrow().minus(PROPAGATION));
      isBehind = false;
      runStart = Optional.empty();
      if (runRequired == RUN_AT_END) {
        readEmpty(sent);
      }
    }
  }

  private void advance(Moment moment) {
    through = Optional.of(moment);
    currentAt = Optional.of(moment.time());
  }

  /** Whether the last page was empty and the next should be requested without a pause. */
  boolean isCrossing() {
    return runStart.isPresent() && run < runRequired && runRequired > RUN_AT_END;
  }

  Optional<Moment> through() {
    return through;
  }
}
