package dev.partita.model.api;

import java.util.function.LongPredicate;

/** Reserves memory for a growing response, in steps. Small responses need none. Not thread-safe. */
public final class ResponseMemory {
  private static final long UNRESERVED_BYTES_MAX = 512 << 10;

  private final LongPredicate reserve;
  private long unreserved;

  /** Takes memory from {@code reserve}, such as {@link ApiCallback#reserve}. */
  public ResponseMemory(LongPredicate reserve) {
    this.reserve = reserve;
  }

  /** Whether the response may grow by {@code bytes}. The first item always fits. */
  public boolean grow(long bytes) {
    long wanted = unreserved + bytes;
    if (wanted > UNRESERVED_BYTES_MAX && !reserve.test(wanted)) {
      return false;
    }
    unreserved = wanted > UNRESERVED_BYTES_MAX ? 0 : wanted;
    return true;
  }
}
