package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The range deletions of one column family, with RocksDB's sequence numbers. */
final class RangeDeletions {
  /** From each key to the next: the sequence of the latest deletion, or 0. */
  private final NavigableMap<Bytes, Long> sequences = new TreeMap<>();

  void add(byte[] startInclusive, byte[] endExclusive, long sequence) {
    Bytes start = Bytes.wrap(startInclusive);
    Bytes end = Bytes.wrap(endExclusive);
    if (start.compareTo(end) < 0) {
      sequences.put(end, latest(end));
      sequences.put(start, latest(start));
      sequences.subMap(start, end).replaceAll((_, before) -> Math.max(before, sequence));
    }
  }

  /** Whether the value that a key got at a sequence was deleted later. */
  boolean cover(Bytes key, long sequence) {
    return latest(key) > sequence;
  }

  private long latest(Bytes key) {
    Map.Entry<Bytes, Long> entry = sequences.floorEntry(key);
    return entry == null ? 0 : entry.getValue();
  }
}
