package dev.partita.dax.net;

import dev.partita.base.Clock;
import dev.partita.dax.codec.DaxException;
import dev.partita.dax.codec.RequestMemory;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The memory for requests and replies. Each connection has a small allowance, so large requests
 * never keep small ones out; the rest is shared. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality")
final class MemoryPool {
  static final int ALLOWANCE_BYTES = 16 << 10;

  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  private final long sharedBytesMax;

  /** At most one for each connection, oldest first. */
  private final Map<Account, Wait> waits = new LinkedHashMap<>();

  private boolean refused;
  private long shared;

  /** The account that exceeds the limit. Its use is not part of {@link #shared}. */
  private @Nullable Account oversized;

  private record Wait(long sharedBytes, CompletableFuture<Void> over) {}

  MemoryPool(long sharedBytesMax) {
    this.sharedBytesMax = sharedBytesMax;
  }

  /** Whether a connection waits for memory, or was refused some since the last call. */
  synchronized boolean pollContended() {
    boolean contended = refused || !waits.isEmpty();
    refused = false;
    return contended;
  }

  /** A single connection may exceed the limit, so that the largest request can always succeed. */
  private synchronized boolean resize(Account account, long from, long to, boolean force) {
    long sharedBefore = shared;
    if (account == oversized) {
      oversized = to == 0 ? null : account;
    } else if (to <= from || fits(to - from)) {
      shared += to - from;
    } else if (oversized == null) {
      oversized = account;
      shared -= from;
    } else if (force) {
      shared += to - from;
    } else {
      refused = true;
      return false;
    }
    if (shared < sharedBefore || oversized == null) {
      endWaits();
    }
    return true;
  }

  private boolean fits(long sharedBytes) {
    return shared + sharedBytes <= sharedBytesMax;
  }

  private void endWaits() {
    for (Iterator<Wait> all = waits.values().iterator(); all.hasNext(); ) {
      Wait wait = all.next();
      if (oversized == null || fits(wait.sharedBytes)) {
        all.remove();
        wait.over.complete(null);
      }
    }
  }

  private synchronized CompletableFuture<Void> startWait(Account account, long sharedBytes) {
    if (sharedBytes == 0 || oversized == null || oversized == account || fits(sharedBytes)) {
      return CompletableFuture.completedFuture(null);
    }
    // The input of a connection and its running request can wait at the same time.
    return waits.merge(
            account,
            new Wait(sharedBytes, new CompletableFuture<>()),
            (first, _) -> new Wait(Math.min(first.sharedBytes, sharedBytes), first.over))
        .over;
  }

  private synchronized void endWait(Account account) {
    Wait wait = waits.remove(account);
    if (wait != null) {
      wait.over.complete(null);
    }
  }

  private static long sharedPart(long bytes) {
    return Math.max(0, bytes - ALLOWANCE_BYTES);
  }

  /** The memory of one connection. */
  final class Account implements RequestMemory {
    private long used;
    private boolean hasWaited;

    @Override
    public synchronized boolean tryReserve(long bytes) {
      return set(used + bytes, false);
    }

    @Override
    public void reserve(long bytes) {
      // Real time: the server's clock can be shifted.
      long deadline = Clock.SYSTEM.monotonicNanos() + WAIT_MAX.toNanos();
      try {
        while (!tryReserve(bytes)) {
          long left = deadline - Clock.SYSTEM.monotonicNanos();
          whenAvailable(bytes).get(left, TimeUnit.NANOSECONDS);
        }
      } catch (TimeoutException | ExecutionException _) {
        throw DaxException.overloaded();
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
        throw DaxException.overloaded();
      }
    }

    /**
     * Completes when it is worth asking for these bytes again: they are free, or the use of this
     * account was set. Dependent actions must be asynchronous, because locks are held then.
     */
    synchronized CompletableFuture<Void> whenAvailable(long bytes) {
      hasWaited = true;
      return startWait(this, sharedPart(used + bytes) - sharedPart(used));
    }

    /** Sets the use, even if that exceeds the limit. */
    synchronized void reset(long bytes) {
      set(bytes, true);
    }

    synchronized boolean usesShared() {
      return used > ALLOWANCE_BYTES;
    }

    private boolean set(long bytes, boolean force) {
      long from = sharedPart(used);
      long to = sharedPart(bytes);
      if (from != to && !resize(this, from, to, force)) {
        return false;
      }
      used = bytes;
      if (hasWaited) {
        hasWaited = false;
        endWait(this);
      }
      return true;
    }
  }
}
