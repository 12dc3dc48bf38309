package dev.partita.storage.rocksdb;

import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Directories;
import dev.partita.storage.StorageException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Detects a deleted write-ahead log. RocksDB would open such a store without its unflushed writes.
 *
 * <p>A store that has been opened always has a log, if only an empty one: RocksDB creates the next
 * log and syncs the directory before it deletes the previous one. Two valid states have none: an
 * interrupted creation, which has no OPTIONS file yet, and a checkpoint, which has no IDENTITY
 * file. A checkpoint whose first opening was interrupted must be created again.
 */
public final class MissingLog {
  private MissingLog() {}

  /**
   * Checks a store that was written with a write-ahead log. Changes nothing.
   *
   * @throws DamagedFileException if the log is missing
   */
  public static void check(Path store) {
    try {
      if (isMissing(store)) {
        throw new DamagedFileException(
            store + File.separator + "*.log",
            DamagedFileException.UNKNOWN_POSITION,
            "the write-ahead log is missing, and with it any writes since the last flush",
            null);
      }
    } catch (IOException e) {
      throw new StorageException("failed to list store " + store + ": " + e, e);
    }
  }

  static boolean isMissing(Path store) throws IOException {
    if (!Files.exists(store.resolve("IDENTITY"))) {
      return false;
    }
    List<String> names = Directories.names(store);
    return names.stream().anyMatch(name -> name.matches("OPTIONS-\\d+"))
        && names.stream().noneMatch(name -> name.matches("\\d+\\.log"));
  }
}
