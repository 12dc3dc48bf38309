package dev.partita.access.identity;

import dev.partita.base.file.PrivateFiles;
import dev.partita.storage.ChecksummedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes files that only their owner may read. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Atomically and durably replaces {@code file}. It has mode 0600 from its first byte on. */
  public static void write(Path file, String text) throws IOException {
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(fresh);
    PrivateFiles.create(fresh);
    // It writes into the file above, which keeps its permissions, and renames it.
    ChecksummedFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
