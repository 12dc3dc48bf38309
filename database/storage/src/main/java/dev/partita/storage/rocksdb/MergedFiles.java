package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * The newest readable value of every key in the data files of a column family, in key order. Keeps
 * one block of each file in memory whose key range is being read.
 */
final class MergedFiles implements AutoCloseable {
  private final Path directory;

  /** Files that begin after the current key, ordered by their first key. */
  private final Deque<StoredFile> waiting;

  /** Files that are being read, ordered by their next entry. */
  private final PriorityQueue<FileEntries> open =
      new PriorityQueue<>(
          Comparator.comparing(FileEntries::key)
              .thenComparing(Comparator.comparingLong(FileEntries::sequence).reversed())
              .thenComparing(Comparator.comparingLong(FileEntries::number).reversed()));

  /** Lost key ranges that include the current key. */
  private final List<LostKeys> passing = new ArrayList<>();

  private final RangeDeletions deletions;
  private final Consumer<LostKeys> lost;

  private Bytes key = Bytes.wrap(new byte[0]);
  private byte[] value = {};
  private boolean hasBegun;

  /** {@code lost} receives each range of lost keys when reading has passed it. */
  MergedFiles(
      Path directory,
      Collection<StoredFile> files,
      RangeDeletions deletions,
      Consumer<LostKeys> lost) {
    this.deletions = deletions;
    this.directory = directory;
    this.lost = lost;
    this.waiting =
        new ArrayDeque<>(
            files.stream().sorted(Comparator.comparing(StoredFile::firstKey)).toList());
  }

  /** Moves to the next key that has a value; false at the end. */
  boolean next() {
    while (true) {
      openNext();
      FileEntries newest = open.poll();
      if (newest == null) {
        passing.forEach(lost);
        passing.clear();
        return false;
      }
      boolean isOlder = hasBegun && newest.key().equals(key);
      boolean isValue =
          !isOlder && newest.isValue() && !deletions.cover(newest.key(), newest.sequence());
      if (!isOlder) {
        hasBegun = true;
        key = newest.key();
        noteLosses(newest.sequence(), isValue);
      }
      if (isValue) {
        value = newest.value();
      }
      advance(newest);
      if (isValue) {
        return true;
      }
    }
  }

  private void openNext() {
    for (StoredFile next = waiting.peek(); next != null; next = waiting.peek()) {
      FileEntries first = open.peek();
      if (first != null && next.firstKey().compareTo(first.key()) > 0) {
        return;
      }
      waiting.remove();
      advance(new FileEntries(directory, next));
    }
  }

  /** Adds the file with its next entry to the open ones, if it has one. */
  private void advance(FileEntries file) {
    boolean hasNext = file.next();
    LostKeys lostBefore = file.lostBefore();
    if (lostBefore != null) {
      passing.add(lostBefore);
    }
    if (hasNext) {
      open.add(file);
    } else {
      file.close();
    }
  }

  /** Counts losses that may include a newer value, or the deletion, of this key. */
  private void noteLosses(long sequence, boolean isValue) {
    for (Iterator<LostKeys> each = passing.iterator(); each.hasNext(); ) {
      LostKeys keys = each.next();
      if (keys.isBefore(key)) {
        each.remove();
        lost.accept(keys);
      } else if (isValue && keys.mayHoldNewer(key, sequence)) {
        keys.countOlder();
      }
    }
  }

  Bytes key() {
    return key;
  }

  byte[] value() {
    return value;
  }

  @Override
  public void close() {
    open.forEach(FileEntries::close);
    open.clear();
  }
}
