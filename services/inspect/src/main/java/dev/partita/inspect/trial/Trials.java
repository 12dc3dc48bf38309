package dev.partita.inspect.trial;

import dev.partita.base.Clock;
import java.io.IOException;
import java.time.Duration;

/**
 * What the trials of one report may use.
 *
 * @param heapBytes of the process
 * @param deadlineNanos on the monotonic clock; nothing is tried afterwards
 */
public record Trials(
    StoredTables tables,
    Sandbox.Factory sandboxes,
    long heapBytes,
    Clock clock,
    long deadlineNanos) {
  /** The time for all trials of a report. */
  public static final Duration TIME_MAX = Duration.ofSeconds(30);

  private static final String OUT_OF_TIME =
      "the " + TIME_MAX.toSeconds() + " seconds for trials were used up";

  private static final long COPY_BYTES_MAX = 16 << 20;
  private static final int COPY_SHARE = 128;
  private static final int SANDBOX_SHARE = 16;

  /** The items of a copy, and their rows in its indexes. */
  long copyBytesMax() {
    return Math.min(COPY_BYTES_MAX, heapBytes / COPY_SHARE);
  }

  Sandbox openSandbox() throws IOException {
    return sandboxes.open(heapBytes / SANDBOX_SHARE);
  }

  long nanosLeft() {
    return deadlineNanos - clock.monotonicNanos();
  }

  private boolean isOver() {
    return nanosLeft() <= 0 || Thread.currentThread().isInterrupted();
  }

  /** The verdict after a failure. Lack of time takes precedence over {@code reason}. */
  Verdict.Untried untried(String reason) {
    return isOver()
        ? new Verdict.Untried(OUT_OF_TIME, /* isOutOfTime= */ true)
        : new Verdict.Untried(reason);
  }

  void checkTime() throws IOException {
    if (isOver()) {
      throw outOfTime();
    }
  }

  static IOException outOfTime() {
    return new IOException(OUT_OF_TIME);
  }
}
