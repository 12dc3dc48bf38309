package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps damaged files out of compactions. RocksDB refuses all writes after a compaction that found
 * damage; cancelling it before that is harmless. So when a compaction begins, this class checks all
 * its files; the compaction then reads them from the page cache. If a file is damaged, its column
 * family is {@linkplain UncompactedFamilies no longer compacted}.
 */
final class CompactionGuard extends AbstractEventListener {
  private static final Logger LOGGER = LoggerFactory.getLogger(CompactionGuard.class);
  private static final String CALLED_OFF = "rocksdb.compaction-abort-count";
  private static final long POLL_MILLIS = 1;

  private final Path directory;

  /** RocksDB may begin a compaction before its open returns. */
  private final CountDownLatch opened = new CountDownLatch(1);

  private volatile @Nullable UncompactedFamilies uncompacted;

  /** The guard of the store in {@code directory}, which is about to be opened. */
  CompactionGuard(Path directory) {
    super(EnabledEventCallback.ON_COMPACTION_BEGIN);
    this.directory = directory;
  }

  /** Call this once the store is open. */
  void opened(UncompactedFamilies families) {
    uncompacted = families;
    opened.countDown();
  }

  /** Runs on RocksDB's thread before the compaction reads anything. */
  @Override
  public void onCompactionBegin(RocksDB database, CompactionJobInfo compaction) {
    CompactionPriority.lower();
    try {
      DamagedFileException damage = findDamage(compaction.inputFiles());
      if (damage != null) {
        opened.await();
        cancel(database, compaction.columnFamilyName(), damage);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (RocksDBException | RuntimeException failed) {
      // The compaction continues. If it finds damage, RocksDB refuses further writes.
      LOGGER.error("store {}: failed to verify the files of a compaction", directory, failed);
    }
  }

  private @Nullable DamagedFileException findDamage(List<String> files) {
    for (String file : files) {
      DamagedFileException damage = findDamage(directory, file, true);
      if (damage != null) {
        return damage;
      }
    }
    return null;
  }

  /**
   * Opens a data file as RocksDB does.
   *
   * @param whole whether to read the whole file
   * @return null if no damage was found
   */
  static @Nullable DamagedFileException findDamage(Path directory, String file, boolean whole) {
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file);
      if (whole) {
        reader.verifyChecksum();
      }
      return findFilterDamage(file);
    } catch (RocksDBException failed) {
      return RocksDbErrors.translateRead(directory, failed) instanceof DamagedFileException damage
          ? damage.in(file)
          : null;
    }
  }

  /** RocksDB's verification omits the partitions of a filter, although a store reads them. */
  private static @Nullable DamagedFileException findFilterDamage(String file) {
    try (DataFile blocks = new DataFile(Path.of(file))) {
      BlockPlace damaged = blocks.damagedFilterPartition();
      // An interrupt closes the file, which makes every block unreadable.
      return damaged == null || Thread.currentThread().isInterrupted()
          ? null
          : new DamagedFileException(
              file, damaged.start(), "a partition of its filter cannot be read", null);
    } catch (IOException e) {
      // RocksDB has just opened it, so it was deleted meanwhile or descriptors are scarce.
      LOGGER.debug("failed to verify the filter of {}", file, e);
      return null;
    }
  }

  /** Cancels the compaction, and returns only when it is certain to notice that. */
  private void cancel(RocksDB database, byte[] family, DamagedFileException damage)
      throws RocksDBException, InterruptedException {
    UncompactedFamilies families = uncompacted;
    for (ColumnFamily member : ColumnFamily.values()) {
      if (families != null && Arrays.equals(StoreOptions.nameOf(member), family)) {
        Thread order = families.add(member, damage);
        while (order.isAlive() && database.getLongProperty(CALLED_OFF) == 0) {
          TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
      }
    }
  }
}
