package dev.partita.server;

import dev.partita.base.file.PrivateFiles;
import dev.partita.base.signature.Sha256;
import dev.partita.storage.ChecksummedFile;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectoryException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Keeps a copy of a single server's data directory away from the original's object store, where
 * both would write and delete the same archives. The file names the store and its own inode, which
 * a rename keeps and a copy does not.
 */
final class OriginFile {
  private static final String NAME = "ORIGIN";

  private OriginFile() {}

  /**
   * Records the store of a directory.
   *
   * @throws DataDirectoryException if it is a copy of a directory that had the same store
   */
  static void claim(Path directory, BackupSettings store) {
    if (store.objectStore().isEmpty()
        || !directory.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      return;
    }
    Path file = directory.resolve(NAME);
    String start = "partita-origin version=1 store=" + hash(store) + " inode=";
    try {
      String recorded = read(file);
      if (!recorded.startsWith(start)) {
        // The text is written into this file, which is then renamed.
        Path fresh = directory.resolve(NAME + ".new");
        PrivateFiles.createIfMissing(fresh);
        ChecksummedFile.write(file, start + inode(fresh));
      } else if (!recorded.equals(start + inode(file))) {
        throw new DataDirectoryException(
            ("directory %s is a copy, and would change the original's backups in %s. Give it a copy"
                    + " of that store; or if the original will never run again, delete %s")
                .formatted(directory, store.objectStore(), file),
            null);
      }
    } catch (IOException failed) {
      throw new DataDirectoryException("failed to update " + file + ": " + failed, failed);
    }
  }

  private static String read(Path file) throws IOException {
    try {
      return ChecksummedFile.read(file);
    } catch (NoSuchFileException | DamagedFileException _) {
      return "";
    }
  }

  private static Object inode(Path file) throws IOException {
    return Files.getAttribute(file, "unix:ino");
  }

  private static String hash(BackupSettings store) {
    String place =
        store.usesS3()
            ? store.objectStore()
            : Path.of(store.objectStore()).toAbsolutePath().normalize().toString();
    byte[] name = (place + "\n" + store.archiveBucket()).getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(Sha256.of(name));
  }
}
