package dev.partita.dax.net;

import dev.partita.dax.codec.RequestMemory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The memory for requests and replies. Each connection has a small allowance, so large requests
 * never keep small ones out; the rest is shared. Thread-safe.
 */
final class MemoryPool {
  static final int ALLOWANCE_BYTES = 16 << 10;

  private final long sharedBytesMax;
  private final AtomicBoolean refused = new AtomicBoolean();
  private long shared;

  /** The account that exceeds the limit. Its use is not part of {@link #shared}. */
  private @Nullable Account oversized;

  MemoryPool(long sharedBytesMax) {
    this.sharedBytesMax = sharedBytesMax;
  }

  /** Whether memory was refused since the last call. */
  boolean pollRefused() {
    return refused.getAndSet(false);
  }

  /** A single connection may exceed the limit, so that the largest request can always succeed. */
  @SuppressWarnings("ReferenceEquality")
  private synchronized boolean resize(Account account, long from, long to, boolean force) {
    if (account == oversized) {
      oversized = to == 0 ? null : account;
      return true;
    }
    if (to > from && shared - from + to > sharedBytesMax) {
      if (oversized == null) {
        oversized = account;
        shared -= from;
        return true;
      }
      if (!force) {
        refused.set(true);
        return false;
      }
    }
    shared += to - from;
    return true;
  }

  /** The memory of one connection. */
  final class Account implements RequestMemory {
    private long used;

    @Override
    public synchronized boolean tryReserve(long bytes) {
      return set(used + bytes, false);
    }

    /** Sets the use, even if that exceeds the limit. */
    synchronized void reset(long bytes) {
      set(bytes, true);
    }

    synchronized boolean usesShared() {
      return used > ALLOWANCE_BYTES;
    }

    private boolean set(long bytes, boolean force) {
      long from = Math.max(0, used - ALLOWANCE_BYTES);
      long to = Math.max(0, bytes - ALLOWANCE_BYTES);
      if (from != to && !resize(this, from, to, force)) {
        return false;
      }
      used = bytes;
      return true;
    }
  }
}
