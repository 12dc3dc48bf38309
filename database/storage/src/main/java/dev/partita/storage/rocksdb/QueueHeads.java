package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers ranges without live keys at which forward cursors begin, so that they skip the
 * tombstones there. Compaction alone cannot do that for a queue, whose head gains tombstones all
 * the time. Thread-safe.
 *
 * <p>Writes are numbered. A reader's <em>view</em> is the number of a write that its iterator
 * certainly contains. A {@link Span} is empty in every state from its write on, because:
 *
 * <ul>
 *   <li>a put shortens it before the put is applied, and a reader looks at it only after creating
 *       its iterator;
 *   <li>a reader extends it only over keys that it saw as absent, and only up to the lowest key
 *       that was put after its view.
 * </ul>
 */
final class QueueHeads {
  /** In each family. Beyond it, the least recently used is forgotten. */
  static final int HEADS_MAX = 128;

  private final Map<ColumnFamily, NavigableMap<byte[], Head>> families =
      new EnumMap<>(ColumnFamily.class);

  /** The number of the last write that has begun. Guarded by this lock. */
  private long begun;

  private volatile long ended;

  /** No key from a head's start to {@code end} (exclusive) is live, from write {@code since} on. */
  private record Span(byte[] end, long since) {
    Span before(byte[] key) {
      return isBelow(key, end) ? new Span(key, since) : this;
    }
  }

  /** Responsible for the keys from its start to that of the next head. */
  private static final class Head {
    final byte[] start;
    volatile Span latest;

    /** For readers that began before the latest span was found. */
    volatile Span earlier;

    volatile long lastUsed;

    /** The lowest of its keys put after write {@link #watchedAfter}. Both are guarded. */
    byte[] lowestPut = RocksDbStore.ABOVE_EVERY_KEY;

    long watchedAfter;

    Head(byte[] start, long write) {
      this.start = start;
      latest = new Span(start, write);
      earlier = latest;
      lastUsed = write;
      watchedAfter = write;
    }

    void watchAfter(long write) {
      lowestPut = RocksDbStore.ABOVE_EVERY_KEY;
      watchedAfter = write;
    }
  }

  QueueHeads() {
    for (ColumnFamily family : ColumnFamily.values()) {
      families.put(family, new ConcurrentSkipListMap<>(Arrays::compareUnsigned));
    }
  }

  /** Call this before creating an iterator or a snapshot. */
  long view() {
    return ended;
  }

  /** Call this before applying a write, and {@link #endWrite} after it, even if it fails. */
  synchronized void beginWrite(WriteSet first, WriteSet second) {
    begun++;
    families.forEach((family, heads) -> {
      if (!heads.isEmpty()) {
        first.forEachPutKey(family, key -> put(heads, key));
        second.forEachPutKey(family, key -> put(heads, key));
      }
    });
  }

  private static void put(NavigableMap<byte[], Head> heads, byte[] key) {
    Head head = headOf(heads, key);
    if (head != null && isBelow(key, head.lowestPut)) {
      head.lowestPut = key;
    }
    if (head != null && isBelow(key, head.latest.end)) {
      head.latest = head.latest.before(key);
      head.earlier = head.earlier.before(key);
    }
  }

  synchronized void endWrite() {
    ended = begun;
  }

  /** Begins to remember the empty range at {@code start}; readers will find its end. */
  synchronized void watch(ColumnFamily family, byte[] start) {
    NavigableMap<byte[], Head> heads = headsOf(family);
    Head before = headOf(heads, start);
    if (before != null && !isBelow(before.latest.end, start)) {
      return;
    }
    if (heads.size() == HEADS_MAX) {
      Head unused =
          heads.values().stream().min(Comparator.comparingLong(of -> of.lastUsed)).orElseThrow();
      heads.remove(unused.start);
      Head heir = headOf(heads, unused.start);
      if (heir != null) {
        // It has not seen the puts of the keys that it inherits.
        heir.watchAfter(begun);
      }
    }
    heads.put(start, new Head(start, begun));
  }

  /**
   * Where an existing iterator can begin instead of {@code start} without missing a key; {@code
   * start} itself if nothing is known. Do not change the result.
   */
  byte[] skip(ColumnFamily family, byte[] start, long view) {
    NavigableMap<byte[], Head> heads = headsOf(family);
    byte[] position = start;
    for (Head head = headOf(heads, start); head != null; head = headOf(heads, position)) {
      Span latest = head.latest;
      Span span = latest.since <= view ? latest : head.earlier;
      if (span.since > view || !isBelow(position, span.end)) {
        break;
      }
      head.lastUsed = view;
      position = span.end;
    }
    return position;
  }

  /** Records that a reader saw no key from {@code start} to {@code end} (exclusive). */
  void sawEmpty(ColumnFamily family, byte[] start, byte[] end, long view) {
    NavigableMap<byte[], Head> heads = headsOf(family);
    Head head = headOf(heads, start);
    // Most readers are far from any head and need not wait for the writer.
    if (head != null && !isBelow(head.latest.end, start)) {
      extend(heads, start, end, view);
    }
  }

  private synchronized void extend(
      NavigableMap<byte[], Head> heads, byte[] start, byte[] end, long view) {
    Head head = headOf(heads, start);
    if (head == null || view < head.watchedAfter || isBelow(head.latest.end, start)) {
      return;
    }
    Span seen = new Span(end, begun).before(head.lowestPut);
    byte[] next = heads.higherKey(head.start);
    Span span = next == null ? seen : seen.before(next);
    if (isBelow(head.latest.end, span.end)) {
      head.earlier = head.latest;
      head.latest = span;
    }
    head.watchAfter(begun);
  }

  private NavigableMap<byte[], Head> headsOf(ColumnFamily family) {
    return Objects.requireNonNull(families.get(family));
  }

  private static @Nullable Head headOf(NavigableMap<byte[], Head> heads, byte[] key) {
    Map.Entry<byte[], Head> entry = heads.floorEntry(key);
    return entry == null ? null : entry.getValue();
  }

  private static boolean isBelow(byte[] key, byte[] other) {
    return Arrays.compareUnsigned(key, other) < 0;
  }
}
