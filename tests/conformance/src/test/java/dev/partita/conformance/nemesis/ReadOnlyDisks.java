package dev.partita.conformance.nemesis;

import dev.partita.testing.powerloss.PreloadedLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes the writes of running nodes fail as on a read-only file system. */
record ReadOnlyDisks(Path library, Path directory) {
  /** Returns null, and prints why, if this machine does not support that. */
  static @Nullable ReadOnlyDisks make(int size, Path directory) throws IOException {
    if (!PreloadedLibrary.isAvailable()) {
      System.out.println("no read-only disks: they need Linux and a C compiler");
      return null;
    }
    ReadOnlyDisks disks =
        new ReadOnlyDisks(PreloadedLibrary.compile("readonly", directory), directory);
    IntStream.range(0, size).forEach(node -> disks.setReadOnly(node, false));
    return disks;
  }

  /** The environment variables that a node needs. */
  Map<String, String> environment(int node) {
    return Map.of("LD_PRELOAD", library.toString(), "READ_ONLY", file(node).toString());
  }

  void setReadOnly(int node, boolean isReadOnly) {
    try {
      // The node has mapped the file, so it must not be truncated.
      Files.write(file(node), new byte[] {(byte) (isReadOnly ? 1 : 0)}, StandardOpenOption.CREATE);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private Path file(int node) {
    return directory.resolve("read-only" + node);
  }
}
