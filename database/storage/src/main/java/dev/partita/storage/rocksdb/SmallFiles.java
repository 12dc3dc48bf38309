package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.rocksdb.DeletedRanges.DeletedRange;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges runs of small files in the last level. When keys arrive in order, as in a restore, a time
 * series or a change log, RocksDB moves each flushed file down without rewriting it. A large store
 * would then have more files than it can keep open, and most reads would open one.
 *
 * <p>A pass goes through the keys of all families once. One begins after the start, and whenever
 * enough has been written for a run.
 */
final class SmallFiles {
  static final int RUN_FILES = 16;
  static final long PAUSE_MILLIS = 2_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(SmallFiles.class);

  private final Path directory;
  private final RocksDB database;
  private final ColumnFamilyHandle[] families;
  private final Leases leases;
  private final DeletedRanges compactions;

  /** Below the size of the files that compactions write, or those would be merged again. */
  private final long smallBytes;

  private final AtomicLong unseenBytes = new AtomicLong();
  private final AtomicBoolean isPassing = new AtomicBoolean();

  SmallFiles(
      Path directory,
      RocksDB database,
      ColumnFamilyHandle[] families,
      Leases leases,
      DeletedRanges compactions,
      long targetFileBytes) {
    this.directory = directory;
    this.database = database;
    this.families = families;
    this.leases = leases;
    this.compactions = compactions;
    this.smallBytes = targetFileBytes * 3 / 4;
    beginPass();
  }

  /** Call this after each write. Does not block. */
  void wrote(int bytes) {
    unseenBytes.addAndGet(bytes);
    beginPassIfDue();
  }

  private void beginPassIfDue() {
    if (unseenBytes.get() >= RUN_FILES * smallBytes) {
      beginPass();
    }
  }

  private void beginPass() {
    if (isPassing.compareAndSet(false, true)) {
      unseenBytes.set(0);
      var _ =
          compactions
              .thread()
              .schedule(() -> step(0, new byte[0]), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Merges the first run after a key. Other work of the thread may come before the next. */
  private void step(int ordinal, byte[] after) {
    ColumnFamily[] all = ColumnFamily.values();
    if (ordinal == all.length) {
      isPassing.set(false);
      beginPassIfDue();
      return;
    }
    int lease;
    try {
      lease = leases.enter();
    } catch (StoreClosedException closing) {
      return;
    }
    ColumnFamily family = all[ordinal];
    try {
      List<SstFileMetaData> run = nextRun(family, after);
      if (!run.isEmpty()) {
        byte[] last = run.getLast().largestKey();
        if (compactions.compactIfSafe(
            new DeletedRange(family, run.getFirst().smallestKey(), last))) {
          compactions.thread().execute(() -> step(ordinal, last));
          return;
        }
      }
    } catch (RocksDBException e) {
      LOGGER.info("store {}: failed to merge small files: {}", directory, e.getMessage());
    } finally {
      leases.exit(lease);
    }
    step(ordinal + 1, new byte[0]);
  }

  private List<SstFileMetaData> nextRun(ColumnFamily family, byte[] after) {
    List<SstFileMetaData> files =
        database.getColumnFamilyMetaData(families[family.id()]).levels().getLast().files();
    int length = 0;
    for (int index = 0; index < files.size(); index++) {
      SstFileMetaData file = files.get(index);
      boolean isCandidate =
          file.size() < smallBytes && Arrays.compareUnsigned(file.smallestKey(), after) > 0;
      length = isCandidate ? length + 1 : 0;
      if (length == RUN_FILES) {
        return files.subList(index + 1 - length, index + 1);
      }
    }
    return List.of();
  }
}
