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
 * Merges runs of small files of items in the last level. When keys arrive in order, as in a
 * restore, a move or a time series, RocksDB moves each flushed file down without rewriting it. A
 * large store would then have more files than it can keep open, and most reads would open one.
 *
 * <p>A pass goes through the keys once. One begins after the start, and whenever enough has been
 * written for a run.
 */
final class SmallFiles {
  static final int RUN_FILES = 16;
  static final long PAUSE_MILLIS = 2_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(SmallFiles.class);

  private final Path directory;
  private final RocksDB database;
  private final ColumnFamilyHandle items;
  private final Leases leases;
  private final UncompactedFamilies uncompacted;
  private final DeletedRanges compactions;

  /** The size of a write buffer. Compactions write files of at least twice this size. */
  private final long smallBytes;

  private final AtomicLong unseenBytes = new AtomicLong();
  private final AtomicBoolean isPassing = new AtomicBoolean();

  SmallFiles(
      Path directory,
      RocksDB database,
      ColumnFamilyHandle[] families,
      Leases leases,
      UncompactedFamilies uncompacted,
      DeletedRanges compactions,
      long writeBufferBytes) {
    this.directory = directory;
    this.database = database;
    this.items = families[ColumnFamily.ITEMS.id()];
    this.leases = leases;
    this.uncompacted = uncompacted;
    this.compactions = compactions;
    this.smallBytes = writeBufferBytes;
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
              .schedule(() -> step(new byte[0]), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Merges the first run after a key. Other work of the thread may come before the next. */
  private void step(byte[] after) {
    int lease;
    try {
      lease = leases.enter();
    } catch (StoreClosedException closing) {
      return;
    }
    try {
      List<SstFileMetaData> run = nextRun(after);
      if (!run.isEmpty()
          && !uncompacted.contains(ColumnFamily.ITEMS)
          && compactions.hasSpace(directory)) {
        byte[] last = run.getLast().largestKey();
        compactions.compact(
            new DeletedRange(ColumnFamily.ITEMS, run.getFirst().smallestKey(), last));
        compactions.thread().execute(() -> step(last));
        return;
      }
    } catch (RocksDBException e) {
      LOGGER.info("store {}: failed to merge small files: {}", directory, e.getMessage());
    } finally {
      leases.exit(lease);
    }
    isPassing.set(false);
    beginPassIfDue();
  }

  private List<SstFileMetaData> nextRun(byte[] after) {
    List<SstFileMetaData> files =
        database.getColumnFamilyMetaData(items).levels().getLast().files();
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
