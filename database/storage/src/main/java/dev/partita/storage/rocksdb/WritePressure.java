package dev.partita.storage.rocksdb;

import dev.partita.base.Clock;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.StoreClosedException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Whether a store is approaching one of the limits at which RocksDB delays all its writes. */
final class WritePressure {
  /** RocksDB delays writes from 20 files, and from 64 GiB. */
  static final int LEVEL_0_FILES_HIGH = 16;

  private static final long PENDING_BYTES_HIGH = 32L << 30;

  /** What bulk work may still write after it is told to wait. */
  private static final long IN_FLIGHT_BYTES = 4L << 20;

  /** Bulk work must progress even if clients alone keep the pressure high. */
  private static final long WAIT_NANOS_MAX = 1_000_000_000;

  private static final long POLL_NANOS = 5_000_000;

  private final RocksDB database;
  private final ColumnFamilyHandle[] families;
  private final Leases leases;
  private final SharedMemory memory;
  private final long bufferBytes;
  private final UncompactedFamilies uncompacted;

  WritePressure(
      RocksDB database,
      ColumnFamilyHandle[] families,
      Leases leases,
      UncompactedFamilies uncompacted,
      SharedMemory memory,
      long bufferBytes) {
    this.bufferBytes = bufferBytes;
    this.memory = memory;
    this.database = database;
    this.families = families;
    this.leases = leases;
    this.uncompacted = uncompacted;
  }

  void whenReadyForBulk(long bytes, boolean expectsClients, Clock clock, Runnable step) {
    if (expectsClients) {
      memory.upkeep().rate.paced(bytes);
    }
    whenLow(() -> isHigh(expectsClients), clock, step);
  }

  /** Runs {@code step} at once, or on a thread of its own after a limited wait. */
  static void whenLow(BooleanSupplier isHigh, Clock clock, Runnable step) {
    if (!isHigh.getAsBoolean()) {
      step.run();
      return;
    }
    long start = clock.monotonicNanos();
    Thread.startVirtualThread(() -> {
      do {
        LockSupport.parkNanos(POLL_NANOS);
      } while (clock.monotonicNanos() - start < WAIT_NANOS_MAX && isHigh.getAsBoolean());
      step.run();
    });
  }

  /**
   * False if the store is closed or has failed; its next write reports that.
   *
   * @param countsFlush whether it counts that the next flush is approaching while one is in
   *     progress
   */
  boolean isHigh(boolean countsFlush) {
    try {
      int lease = leases.enter();
      try {
        return (countsFlush && isFlushBehind()) || isCompactionBehind();
      } finally {
        leases.exit(lease);
      }
    } catch (StoreClosedException | RocksDBException _) {
      return false;
    }
  }

  /** A flush becomes due by a family's buffer, by the node's buffers, or by the size of the log. */
  private boolean isFlushBehind() throws RocksDBException {
    if (!StoreProperties.isFlushing(database)) {
      return false;
    }
    long active =
        database.getAggregatedLongProperty("rocksdb.cur-size-active-mem-table") + IN_FLIGHT_BYTES;
    long unflushed =
        database.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables") + IN_FLIGHT_BYTES;
    // Each leaves a margin for the writes of clients.
    return active >= bufferBytes / 2
        || active + memory.upkeep().bufferedBytesExcept(database) >= memory.writeBufferBytes() / 3
        || unflushed >= StoreOptions.logBytesMax(bufferBytes) / 4 * 3;
  }

  private boolean isCompactionBehind() throws RocksDBException {
    if (database.getAggregatedLongProperty("rocksdb.compaction-pending") == 0
        && database.getLongProperty("rocksdb.num-running-compactions") == 0) {
      return false;
    }
    for (ColumnFamily family : ColumnFamily.values()) {
      ColumnFamilyHandle handle = families[family.id()];
      // RocksDB does not stall for a family that it does not compact.
      if (!uncompacted.contains(family)
          && (StoreProperties.level0Files(database, handle) >= LEVEL_0_FILES_HIGH
              || database.getLongProperty(handle, StoreProperties.PENDING_COMPACTION_BYTES)
                  >= PENDING_BYTES_HIGH)) {
        return true;
      }
    }
    return false;
  }
}
