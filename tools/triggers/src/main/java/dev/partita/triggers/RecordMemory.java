package dev.partita.triggers;

import java.util.Collection;
import java.util.concurrent.Semaphore;

/**
 * Limits the memory for the records of all shards. A shard with nothing to deliver waits until
 * there is room to read. A shard that has records reads more only if there is room at once, and
 * otherwise delivers what it has. So at least one shard can always make progress. Thread-safe.
 */
final class RecordMemory {
  /** The maximum memory for a page whose size is not known yet: its text and its records. */
  private static final int PAGE_BYTES_MAX = 2 * StreamsClient.ANSWER_BYTES_MAX;

  private static final int UNIT_BYTES = 1024;
  private static final int PAGE_UNITS = PAGE_BYTES_MAX / UNIT_BYTES;

  /** The memory of a record in addition to its JSON. */
  private static final int OVERHEAD_BYTES = 512;

  private final Semaphore units;

  /** A limit below one page counts as one page. */
  RecordMemory(long bytes) {
    long whole = Math.max(bytes, PAGE_BYTES_MAX) / UNIT_BYTES;
    this.units = new Semaphore((int) Math.min(whole, Integer.MAX_VALUE), true);
  }

  /** For several consumers: at least two pages, so that a waiting batch does not stop the rest. */
  static RecordMemory shared(long bytes) {
    return new RecordMemory(Math.max(bytes, 2L * PAGE_BYTES_MAX));
  }

  /** Waits for room for a page, and takes it. */
  void awaitPage() throws InterruptedException {
    units.acquire(PAGE_UNITS);
  }

  /** Takes room for a page if there is enough. */
  boolean tryPage() {
    return units.tryAcquire(PAGE_UNITS);
  }

  /** Returns the room for a page, except what the kept records need. */
  void pageRead(Collection<StreamRecord> kept) {
    units.release(PAGE_UNITS - units(kept));
  }

  /** Returns the room of these records. */
  void release(Collection<StreamRecord> records) {
    units.release(units(records));
  }

  /** The number of free bytes. */
  long freeBytes() {
    return (long) units.availablePermits() * UNIT_BYTES;
  }

  private static int units(Collection<StreamRecord> records) {
    long sum = 0;
    for (StreamRecord record : records) {
      sum += (record.json().size() + OVERHEAD_BYTES + UNIT_BYTES - 1) / UNIT_BYTES;
    }
    return (int) Math.min(sum, PAGE_UNITS);
  }
}
