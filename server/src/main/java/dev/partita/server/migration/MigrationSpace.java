package dev.partita.server.migration;

import dev.partita.storage.FreeSpaceProbe;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks that the disk has room for a migration. */
record MigrationSpace(FreeSpaceProbe probe) {
  private static final long MEBIBYTE = 1L << 20;

  /** For the write-ahead log and the flushes of the store that is being converted. */
  private static final long RESERVE_BYTES = 64 * MEBIBYTE;

  /**
   * Returns the bytes needed. Logs are flushed and copied. Data files need room only where hard
   * links are unavailable.
   */
  long checkForCheckpoints(List<Path> stores) throws IOException {
    long bytes = 0;
    for (Path store : stores) {
      int dataFileCopies = supportsHardLinks(store) ? 0 : 1;
      try (Stream<Path> files = Files.list(store)) {
        for (Path file : files.toList()) {
          bytes += Files.size(file) * (file.toString().endsWith(".sst") ? dataFileCopies : 2);
        }
      }
    }
    require(bytes);
    return bytes;
  }

  /** Each token comes with an expiry mark, and both are flushed and then compacted. */
  void checkForTokens(long checkpointBytes, long tokenBytes) throws IOException {
    require(checkpointBytes + 4 * tokenBytes);
  }

  private void require(long bytes) throws IOException {
    long needed = bytes + RESERVE_BYTES;
    long free = probe.freeBytes();
    if (free < needed) {
      throw new IOException(
          "not enough disk space: %d MiB needed, %d MiB free"
              .formatted(Math.ceilDiv(needed, MEBIBYTE), free / MEBIBYTE));
    }
  }

  private static boolean supportsHardLinks(Path store) throws IOException {
    Path link = store.resolve("link-probe");
    Files.deleteIfExists(link);
    try {
      Files.createLink(link, store.resolve("CURRENT"));
    } catch (UnsupportedOperationException | FileSystemException unsupported) {
      return false;
    }
    Files.delete(link);
    return true;
  }
}
