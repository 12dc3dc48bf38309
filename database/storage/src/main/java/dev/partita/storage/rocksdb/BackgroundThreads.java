package dev.partita.storage.rocksdb;

import org.rocksdb.Env;
import org.rocksdb.Priority;

/** The sizes of RocksDB's thread pools, which all stores of the process share. */
record BackgroundThreads(int flushes, int compactions) {
  /** With one thread, a long job of one store would stall all others. */
  private static final int THREADS_MIN = 2;

  private static final int FLUSHES_MAX = 4;
  private static final int COMPACTIONS_MAX = 16;

  /** The buffers of a compaction are not charged to the cache, so small nodes run few at once. */
  private static final long STORAGE_BYTES_PER_COMPACTION = 64L << 20;

  /** For a node with {@code storageBytes} of block cache and write buffers. */
  static BackgroundThreads of(int processors, long storageBytes) {
    long compactions = Math.min(processors / 2, storageBytes / STORAGE_BYTES_PER_COMPACTION);
    return new BackgroundThreads(
        Math.clamp(processors / 4, THREADS_MIN, FLUSHES_MAX),
        Math.clamp(compactions, THREADS_MIN, COMPACTIONS_MAX));
  }

  /** Enlarges the pools if they are smaller. */
  void start() {
    Env.getDefault()
        .incBackgroundThreadsIfNeeded(flushes, Priority.HIGH)
        .incBackgroundThreadsIfNeeded(compactions, Priority.LOW);
  }

  /** A store runs more than one compaction only while it is behind. */
  int jobsPerStore() {
    return compactions + 1;
  }
}
