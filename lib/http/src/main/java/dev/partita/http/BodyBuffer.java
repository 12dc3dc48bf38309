package dev.partita.http;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * Collects one request body. A body that arrives in one piece is copied once. Otherwise the array
 * doubles as bytes arrive, so a client cannot reserve memory without sending data. The capacity is
 * charged to the budget of the event loop.
 */
final class BodyBuffer {
  static final long UNKNOWN_LENGTH = -1;

  private static final byte[] EMPTY = {};
  private static final int CAPACITY_MIN = 16 << 10;

  private final ByteBudget.Share budget;
  private final long declaredLength;
  private byte[] bytes = EMPTY;
  private int length;

  /**
   * A buffer for a body of {@code declaredLength} bytes, or of {@link #UNKNOWN_LENGTH}. The caller
   * must not append more than the limit on bodies.
   */
  BodyBuffer(ByteBudget.Share budget, long declaredLength) {
    this.budget = budget;
    this.declaredLength = declaredLength;
  }

  int length() {
    return length;
  }

  /** The bytes charged to the budget. Whoever takes the body must return them. */
  int charged() {
    return bytes.length;
  }

  /** Appends all readable bytes; false if the budget is used up. */
  boolean append(ByteBuf content) {
    int more = content.readableBytes();
    if (bytes.length - length < more && !grow(more)) {
      return false;
    }
    content.readBytes(bytes, length, more);
    length += more;
    return true;
  }

  private boolean grow(int more) {
    long needed = (long) length + more;
    long capacity = needed;
    if (needed != declaredLength) {
      capacity = Math.max(needed, Math.max(CAPACITY_MIN, 2L * bytes.length));
      if (declaredLength >= needed) {
        capacity = Math.min(capacity, declaredLength);
      }
    }
    long missing = capacity - bytes.length;
    boolean large =
        Math.max(capacity, declaredLength) > HttpServerConfiguration.SMALL_BODY_BYTES_MAX;
    if (!(large ? budget.takeForLargeBody(missing) : budget.take(missing))) {
      return false;
    }
    bytes = bytes.length == 0 ? new byte[(int) capacity] : Arrays.copyOf(bytes, (int) capacity);
    return true;
  }

  /** The body as an array of exactly its length. The charge remains that of the larger array. */
  byte[] toArray() {
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  /** The array whose first {@link #length()} bytes are the body. */
  byte[] array() {
    return bytes;
  }

  /** Drops the body and returns its bytes to the budget. */
  void discard() {
    budget.release(bytes.length);
    bytes = EMPTY;
    length = 0;
  }
}
