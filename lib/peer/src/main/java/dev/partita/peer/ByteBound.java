package dev.partita.peer;

import java.util.concurrent.atomic.AtomicLong;

/**
 * So many bytes may be held at a time. Nobody waits for room: who finds none is refused. Requests
 * leave a quarter to answers, and long answers half of that to short ones, which are results of
 * writes.
 */
final class ByteBound {
  private static final int SHORT_BYTES_MAX = Frames.PIECE_BYTES_MAX;

  private final long bytesMax;
  private final AtomicLong held = new AtomicLong();

  ByteBound(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Takes {@code bytes} for a request if there is room. */
  boolean takeForRequest(long bytes) {
    return take(bytes, bytesMax - bytesMax / 4);
  }

  /** Takes {@code bytes} for an answer if there is room. */
  boolean takeForAnswer(long bytes) {
    return take(bytes, bytes > SHORT_BYTES_MAX ? bytesMax - bytesMax / 8 : bytesMax);
  }

  private boolean take(long bytes, long max) {
    if (held.addAndGet(bytes) <= max) {
      return true;
    }
    held.addAndGet(-bytes);
    return false;
  }

  void giveBack(long bytes) {
    held.addAndGet(-bytes);
  }

  long held() {
    return held.get();
  }
}
