package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;

/** A range of keys in a data file that cannot be read. */
final class LostKeys {
  private final String file;
  private final Bytes first;
  private final Bytes last;
  private final boolean isFirstLost;
  private final boolean isLastLost;
  private final long lastSequence;
  private long olderValues;

  /**
   * The keys between two others.
   *
   * @param first the readable key before them, or the first key of the file
   * @param isFirstLost whether {@code first} is lost too
   * @param last the readable key after them, or the last key of the file; empty if unknown
   * @param isLastLost whether {@code last} is lost too
   * @param lastSequence the highest sequence number that the file may contain
   */
  LostKeys(
      String file,
      Bytes first,
      boolean isFirstLost,
      Bytes last,
      boolean isLastLost,
      long lastSequence) {
    this.file = file;
    this.first = first;
    this.isFirstLost = isFirstLost;
    this.last = last;
    this.isLastLost = isLastLost;
    this.lastSequence = lastSequence;
  }

  String file() {
    return file;
  }

  Bytes first() {
    return first;
  }

  Bytes last() {
    return last;
  }

  /** Whether the range ends before {@code key}. */
  boolean isBefore(Bytes key) {
    return last.size() > 0 && key.compareTo(last) >= (isLastLost ? 1 : 0);
  }

  /**
   * Whether the range may contain a value of {@code key} that is newer than this sequence number.
   */
  boolean mayHoldNewer(Bytes key, long sequence) {
    return key.compareTo(first) >= (isFirstLost ? 0 : 1)
        && !isBefore(key)
        && sequence < lastSequence;
  }

  /** Counts a value from another file that may be older than a lost one. */
  void countOlder() {
    olderValues++;
  }

  /** How many values from other files may be older than a lost one. */
  long olderValues() {
    return olderValues;
  }
}
