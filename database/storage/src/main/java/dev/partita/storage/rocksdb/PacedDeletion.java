package dev.partita.storage.rocksdb;

import dev.partita.storage.StorageException;
import org.rocksdb.Env;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;

/**
 * Deletes a store's obsolete data files and logs in small steps. Where the file system discards
 * freed blocks, unlinking a whole file blocks the log's fsync for tens of milliseconds.
 *
 * <p>RocksDB renames such a file to {@code *.trash}, and a thread truncates it, unless a checkpoint
 * links to it. The next open deletes what is left. Each store has its own manager, so that no
 * deletion outlives the store and touches a directory that has been replaced.
 */
final class PacedDeletion implements AutoCloseable {
  /** While more than this waits, files are unlinked at once. */
  static final long TRASH_BYTES_MAX = 512L << 20;

  private static final long STEP_BYTES = 1 << 20;
  private static final long BYTES_PER_SECOND = 256L << 20;

  final SstFileManager manager;

  /** Until the first {@link #update}, there is no thread and no pacing. */
  PacedDeletion() {
    try {
      manager = new SstFileManager(Env.getDefault(), null, 0, 0, STEP_BYTES);
    } catch (RocksDBException e) {
      throw new StorageException("failed to create RocksDB's file manager", e);
    }
  }

  /** Call this as the store grows, because RocksDB limits the trash by a share of its size. */
  void update() {
    manager.setMaxTrashDBRatio((double) TRASH_BYTES_MAX / Math.max(1, manager.getTotalSize()));
    manager.setDeleteRateBytesPerSecond(BYTES_PER_SECOND);
  }

  @Override
  public void close() {
    manager.close();
  }
}
