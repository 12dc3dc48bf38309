package dev.partita.http;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Measures how fast a client sends a request or reads a response, over short periods. An average
 * since the beginning would not do: a client that sends a lot at once and then stops would look
 * fast.
 *
 * <p>Time is counted in ticks of the client's event loop.
 */
final class Pace {
  /** Slower clients are disconnected when the server needs their memory. */
  static final int SLOW_BYTES_PER_SECOND = 64 << 10;

  /** A client that is slower than this for the whole upload timeout has stalled. */
  static final int STALLED_BYTES_PER_SECOND = 8 << 10;

  private static final long SPAN_MILLIS_MAX = 2_500;
  private static final int SPANS_PER_TIMEOUT_MIN = 4;
  private static final long MILLIS_PER_SECOND = 1_000;
  private static final long UNKNOWN = -1;

  private final long tickMillis;
  private final long spanTicks;
  private final long stalledTicks;
  private @Nullable Object transfer;
  private long spanStart;
  private long spanBytes;
  private long movedTick;
  private long bytesPerSecond = UNKNOWN;

  /**
   * @param uploadTimeout after how long with almost no progress a client counts as stalled
   */
  Pace(Duration uploadTimeout, long tickMillis) {
    this.tickMillis = tickMillis;
    long spanMillis = Math.min(SPAN_MILLIS_MAX, uploadTimeout.toMillis() / SPANS_PER_TIMEOUT_MIN);
    this.spanTicks = Math.max(1, spanMillis / tickMillis);
    this.stalledTicks = Math.ceilDiv(uploadTimeout.toMillis(), tickMillis);
  }

  /**
   * Measures the progress; called on every tick.
   *
   * @param current identifies the present transfer; null if there is none
   * @param bytes how many bytes of it have been transferred so far
   */
  void measure(@Nullable Object current, long bytes, long tick) {
    if (current == null || !current.equals(transfer)) {
      transfer = current;
      bytesPerSecond = UNKNOWN;
      movedTick = tick;
    } else if (tick - spanStart < spanTicks) {
      return;
    } else {
      bytesPerSecond = (bytes - spanBytes) * MILLIS_PER_SECOND / ((tick - spanStart) * tickMillis);
      if (bytesPerSecond >= STALLED_BYTES_PER_SECOND) {
        movedTick = tick;
      }
    }
    spanStart = tick;
    spanBytes = bytes;
  }

  /** The speed in the last complete period; -1 if there is none yet. */
  long bytesPerSecond() {
    return bytesPerSecond;
  }

  /** Whether {@code current} is being transferred and was slow in the last period. */
  boolean isSlow(@Nullable Object current) {
    return current != null
        && current.equals(transfer)
        && bytesPerSecond != UNKNOWN
        && bytesPerSecond < SLOW_BYTES_PER_SECOND;
  }

  /** Whether there was almost no progress for the whole timeout. */
  boolean isStalled() {
    return transfer != null && spanStart - movedTick >= stalledTicks;
  }
}
