package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The column families of a store that contain a damaged file and are therefore not compacted until
 * the store is opened again. New data stays in files on level 0, all of which every read has to
 * search, so these new files are merged with each other.
 */
final class UncompactedFamilies implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(UncompactedFamilies.class);

  /** Merging begins with this number of new files. */
  private static final int FILES_MIN = 8;

  private static final long LOOK_SECONDS = 5;
  private static final Duration CLOSE_MAX = Duration.ofSeconds(30);
  private static final MutableColumnFamilyOptions UNCOMPACTED =
      MutableColumnFamilyOptions.builder().setDisableAutoCompactions(true).build();

  private final Path directory;
  private final RocksDB database;
  private final ColumnFamilyHandle[] families;

  /** The families, each with the first damage found. */
  private final Map<ColumnFamily, DamagedFileException> uncompacted = new ConcurrentHashMap<>();

  private final DamagedRanges damagedRanges;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final CountDownLatch closing = new CountDownLatch(1);

  /** For an open store, whose {@code families} are in the order of their ids. */
  UncompactedFamilies(
      Path directory,
      RocksDB database,
      ColumnFamilyHandle[] families,
      DamagedRanges damagedRanges) {
    this.directory = directory;
    this.database = database;
    this.families = families;
    this.damagedRanges = damagedRanges;
  }

  /**
   * Stops compacting a family and cancels a running compaction. Does so on a thread of its own,
   * because RocksDB's threads must not wait for it.
   */
  Thread add(ColumnFamily family, DamagedFileException damage) {
    boolean first = uncompacted.putIfAbsent(family, damage) == null;
    damagedRanges.locate(family, damage);
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("uncompacted-" + family)
            .unstarted(() -> endCompaction(family, first));
    threads.add(thread);
    thread.start();
    return thread;
  }

  /**
   * Returns {@code damage}; if RocksDB does not name the file, the known damage of the family
   * instead.
   */
  DamagedFileException named(ColumnFamily family, DamagedFileException damage) {
    return damage.file().endsWith(".sst") ? damage : uncompacted.getOrDefault(family, damage);
  }

  boolean contains(ColumnFamily family) {
    return uncompacted.containsKey(family);
  }

  /** Adds the families of all data files that RocksDB cannot open. */
  void addUnreadable() {
    for (LiveFileMetaData file : database.getLiveFilesMetaData()) {
      String path = directory.resolve(DamagedRanges.nameOf(file.fileName())).toString();
      DamagedFileException damage = CompactionGuard.findDamage(directory, path, false);
      for (ColumnFamily member : ColumnFamily.values()) {
        if (damage != null && Arrays.equals(StoreOptions.nameOf(member), file.columnFamilyName())) {
          add(member, damage);
        }
      }
    }
  }

  private void endCompaction(ColumnFamily family, boolean thenMerge) {
    ColumnFamilyHandle handle = families[family.id()];
    try {
      database.setOptions(handle, UNCOMPACTED);
      database.abortAllCompactions();
      database.resumeAllCompactions();
      while (thenMerge && !closing.await(LOOK_SECONDS, TimeUnit.SECONDS)) {
        mergeNewFiles(handle);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RocksDBException failed) {
      LOGGER.error("store {}: compaction of {} did not end", directory, family, failed);
    }
  }

  /** Merges the newest files, up to the first one that is larger than all newer ones together. */
  private void mergeNewFiles(ColumnFamilyHandle family) {
    List<SstFileMetaData> files =
        new ArrayList<>(database.getColumnFamilyMetaData(family).levels().getFirst().files());
    files.sort(Comparator.comparingLong(SstFileMetaData::largestSeqno).reversed());
    List<String> merged = new ArrayList<>();
    long bytes = 0;
    for (SstFileMetaData file : files) {
      if (damagedRanges.isDamaged(DamagedRanges.nameOf(file.fileName()))
          || (merged.size() >= FILES_MIN && file.size() > bytes)) {
        break;
      }
      merged.add(file.fileName());
      bytes += file.size();
    }
    if (merged.size() < FILES_MIN) {
      return;
    }
    try (CompactionOptions options = new CompactionOptions()) {
      database.compactFiles(options, family, merged, 0, -1, null);
    } catch (RocksDBException failed) {
      // One of them is damaged too, or the store is closing.
      LOGGER.info("store {}: failed to compact new files: {}", directory, failed.getMessage());
    }
  }

  /**
   * Cancels all compactions of the store, which must still be open, and waits for this class's own
   * threads.
   */
  @Override
  public void close() {
    closing.countDown();
    // Waits for the running compactions. No new one can begin, so no family is added any more.
    database.abortAllCompactions();
    for (Thread thread : threads) {
      try {
        thread.join(CLOSE_MAX);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
