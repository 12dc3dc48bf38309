package dev.partita.access.identity;

import dev.partita.storage.ChecksummedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files that only their owner may read. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Atomically and durably replaces {@code file}. It has mode 0600 from its first byte on. */
  public static void write(Path file, String text) throws IOException {
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(fresh);
    if (isPosix(file)) {
      Files.createFile(
          fresh,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
    // It writes into the file above, which keeps its permissions, and renames it.
    ChecksummedFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isPosix(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
