package dev.partita.replication.ratis.comparison;

/**
 * A checksum of any window of the log entries that a replica has applied recently. It keeps prefix
 * sums in a ring, so an entry costs a few multiplications. Thread-safe.
 */
public final class RunningChecksum {
  /** Several times the entries that a group commits between two checks. */
  static final int ENTRIES_MAX = 8_192;

  /** The slot of an index holds the sum of the hashes of all entries before it. */
  private final long[] sums = new long[ENTRIES_MAX + 1];

  private long first;
  private long next;

  /** The checksum of the entries from {@code first} through {@code last}. */
  record Window(long first, long last, long checksum) {
    boolean isEmpty() {
      return last < first;
    }

    boolean spans(long from, long through) {
      return first == from && last == through;
    }
  }

  /**
   * Adds an applied entry. After a gap in the indexes, the earlier entries are forgotten.
   *
   * @param effect identifies what the entry has changed; 0 if it has changed nothing
   */
  public synchronized void add(long term, long index, long effect) {
    if (index != next) {
      first = index;
    }
    next = index + 1;
    sums[slot(next)] = sums[slot(index)] + mix(mix(mix(index) + term) + effect);
    first = Math.max(first, next - ENTRIES_MAX);
  }

  /** Forgets all entries: the replica continues at {@code index}, with a store just opened. */
  public synchronized void restart(long index) {
    first = index;
    next = index;
  }

  /** The known part of a window; if there is none, an empty one before what may follow. */
  synchronized Window window(long from, long through) {
    long start = Math.max(from, first);
    long last = Math.min(through, next - 1);
    return start > last
        ? new Window(start, start - 1, 0)
        : new Window(start, last, sums[slot(last + 1)] - sums[slot(start)]);
  }

  private int slot(long index) {
    return (int) (index % sums.length);
  }

  /** The finalizer of SplitMix64. Nodes of different versions must compute the same value. */
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
