package dev.partita.model.expression;

import dev.partita.model.Item;
import java.util.concurrent.Semaphore;

/**
 * Heap that is reserved while an expression decodes a large item. All threads of the process share
 * an eighth of the heap, and wait for their turn beyond it.
 *
 * <p>A holder only computes: it must not block or reserve again.
 */
final class DecodeMemory implements AutoCloseable {
  /** A list of sets with one character each takes this many times its size. */
  private static final int EXPANSION_MAX = 50;

  private static final int UNRESERVED_BYTES_MAX = 16 << 10;
  private static final long TOTAL_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 8, 1 << 30);
  private static final Semaphore FREE_BYTES = new Semaphore((int) TOTAL_BYTES, /* fair= */ true);
  private static final DecodeMemory NONE = new DecodeMemory(0);

  private final int bytes;

  private DecodeMemory(int bytes) {
    this.bytes = bytes;
  }

  /** Waits until {@code item} may be decoded. One that may exceed the total is decoded alone. */
  static DecodeMemory reserve(Item item) {
    if (!item.isEncoded() || item.retainedBytes() <= UNRESERVED_BYTES_MAX) {
      return NONE;
    }
    int bytes = (int) Math.min((long) EXPANSION_MAX * item.size(), TOTAL_BYTES);
    FREE_BYTES.acquireUninterruptibly(bytes);
    return new DecodeMemory(bytes);
  }

  @Override
  public void close() {
    if (bytes > 0) {
      FREE_BYTES.release(bytes);
    }
  }
}
