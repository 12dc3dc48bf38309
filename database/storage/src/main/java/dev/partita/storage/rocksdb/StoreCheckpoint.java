package dev.partita.storage.rocksdb;

import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Creates checkpoints with hard links, or with copies on a file system that has none. */
final class StoreCheckpoint {
  private StoreCheckpoint() {}

  /** Creates {@code target} atomically, with all writes that were complete before the call. */
  static void create(RocksDB database, Path directory, Path target)
      throws RocksDBException, IOException {
    try (Checkpoint checkpoint = Checkpoint.create(database)) {
      checkpoint.createCheckpoint(target.toString());
    } catch (RocksDBException e) {
      // RocksDB does not fall back to copies after EPERM, which is what Linux reports.
      if (RocksDbErrors.isNoSpace(e)
          || !String.valueOf(e.getMessage()).contains("while link file")) {
        throw e;
      }
      Path staging = target.resolveSibling(target.getFileName() + ".tmp");
      try {
        copyLiveFiles(database, directory, Files.createDirectories(staging));
        Files.move(staging, target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Directories.deleteTree(staging);
      }
    }
  }

  private static void copyLiveFiles(RocksDB database, Path directory, Path staging)
      throws RocksDBException, IOException {
    database.disableFileDeletions();
    try {
      RocksDB.LiveFiles live = database.getLiveFiles(/* flushMemtable= */ true);
      for (String file : live.files) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        if (name.startsWith("MANIFEST-")) {
          // The store may have extended or replaced its MANIFEST since the files were listed.
          force(Files.copy(directory.resolve(name), staging.resolve(name)), live.manifestFileSize);
          force(Files.writeString(staging.resolve("CURRENT"), name + "\n"), Long.MAX_VALUE);
        } else if (!name.equals("CURRENT")) {
          force(Files.copy(directory.resolve(name), staging.resolve(name)), Long.MAX_VALUE);
        }
      }
    } finally {
      database.enableFileDeletions();
    }
    Directories.force(staging);
  }

  private static void force(Path file, long bytesMax) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(bytesMax).force(true);
    }
  }
}
