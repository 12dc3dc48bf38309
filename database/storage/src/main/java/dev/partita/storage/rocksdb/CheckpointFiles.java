package dev.partita.storage.rocksdb;

import dev.partita.storage.DamagedFileException;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Identifies and verifies the data files of a checkpoint while it is being copied. */
public final class CheckpointFiles {
  private CheckpointFiles() {}

  /** Whether a file of a checkpoint is a data file. The others are small and change. */
  public static boolean isDataFile(String name) {
    return name.endsWith(".sst");
  }

  /**
   * The unique ids of the data files, in hexadecimal, by name. Needs only the other files.
   *
   * <p>Files with equal ids have equal bytes, which names do not guarantee: every store counts from
   * 1, and one that is restored from a copy uses numbers again. RocksDB derives the id from the
   * file's number and a random session id that it draws whenever a store is opened, and compares it
   * with the file's own when it opens the file. Source: RocksDB, table/unique_id.cc.
   *
   * @return no entry for a file without an id, and none at all if the MANIFEST has unknown fields
   * @throws DamagedFileException if the MANIFEST is damaged
   */
  public static Map<String, String> ids(Path checkpoint) throws IOException {
    LogFileCheck.checkManifest(checkpoint);
    Manifest manifest = Manifest.read(checkpoint);
    return manifest == null ? Map.of() : manifest.uniqueIds();
  }

  /**
   * Verifies the checksums of all blocks of a data file.
   *
   * @throws DamagedFileException if one is wrong
   * @throws StorageException if the file cannot be read
   */
  public static void verify(Path file) {
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
    } catch (RocksDBException failed) {
      throw RocksDbErrors.translateRead(Objects.requireNonNull(file.getParent()), failed);
    }
  }
}
