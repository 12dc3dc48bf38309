package dev.partita.vector.graph;

import dev.partita.base.Bytes;
import dev.partita.storage.format.KeyRange;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The keys of rows that have changed since a graph was last published. A key is first waiting, then
 * buffered by the graph's writer. Thread-safe; only one thread takes and clears.
 */
final class PendingRows {
  private static final int ENTRY_BYTES = 80;

  private final NavigableSet<Bytes> waiting = new ConcurrentSkipListSet<>();
  private final NavigableSet<Bytes> buffered = new ConcurrentSkipListSet<>();
  private final AtomicInteger waitingCount = new AtomicInteger();
  private final AtomicInteger bufferedCount = new AtomicInteger();
  private final AtomicLong freeBytes;
  private long bufferedBytes;

  /** A key that was waiting, and whether an earlier change of it is buffered too. */
  record Taken(byte[] key, boolean wasBuffered) {}

  /** Takes its memory from {@code freeBytes}, which all graphs share. */
  PendingRows(AtomicLong freeBytes) {
    this.freeBytes = freeBytes;
  }

  /** Notes a change; false if there is no memory for it. */
  boolean add(byte[] key) {
    if (freeBytes.get() <= 0) {
      return false;
    }
    if (waiting.add(Bytes.wrap(key))) {
      waitingCount.incrementAndGet();
      freeBytes.addAndGet(-(key.length + ENTRY_BYTES));
    }
    return true;
  }

  /** Takes a waiting key; null if there is none. The caller reads the row afterwards. */
  @Nullable Taken take() {
    if (waiting.isEmpty()) {
      return null;
    }
    Bytes key = waiting.first();
    // In this order, and the opposite one in keys(), no search misses it.
    boolean isNew = buffered.add(key);
    waiting.remove(key);
    waitingCount.decrementAndGet();
    if (isNew) {
      bufferedCount.incrementAndGet();
      bufferedBytes += key.size() + ENTRY_BYTES;
    } else {
      freeBytes.addAndGet(key.size() + ENTRY_BYTES);
    }
    return new Taken(key.array(), !isNew);
  }

  /** The buffered changes are published. */
  void clearBuffered() {
    clear(buffered, bufferedCount);
    bufferedBytes = 0;
  }

  /** Forgets all changes. */
  void clear() {
    clear(waiting, waitingCount);
    clearBuffered();
  }

  private void clear(NavigableSet<Bytes> keys, AtomicInteger count) {
    for (Bytes key = keys.pollFirst(); key != null; key = keys.pollFirst()) {
      count.decrementAndGet();
      freeBytes.addAndGet(key.size() + ENTRY_BYTES);
    }
  }

  int waitingCount() {
    return waitingCount.get();
  }

  long bufferedBytes() {
    return bufferedBytes;
  }

  int bufferedCount() {
    return bufferedCount.get();
  }

  /** The keys in some ranges; null if there are more than {@code keysMax}. */
  @Nullable Set<Bytes> keys(List<KeyRange> ranges, int keysMax) {
    Set<Bytes> keys = new HashSet<>();
    for (NavigableSet<Bytes> some : List.of(waiting, buffered)) {
      for (KeyRange range : ranges) {
        for (Bytes key : some.subSet(range.start(), range.end())) {
          if (keys.add(key) && keys.size() > keysMax) {
            return null;
          }
        }
      }
    }
    return keys;
  }
}
