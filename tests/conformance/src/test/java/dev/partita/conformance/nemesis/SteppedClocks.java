package dev.partita.conformance.nemesis;

import dev.partita.testing.powerloss.PreloadedLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Wall clocks of nodes, each of which can be set forward and back while the node runs. */
final class SteppedClocks {
  private final Path library;
  private final Path directory;

  private SteppedClocks(Path library, Path directory) {
    this.library = library;
    this.directory = directory;
  }

  /**
   * Makes right clocks for this many nodes. Returns null, and prints why, if this machine does not
   * support that.
   *
   * @param directory for the library, and files with what the clocks are wrong by
   */
  static @Nullable SteppedClocks make(int size, Path directory) throws IOException {
    if (!PreloadedLibrary.isAvailable()) {
      System.out.println("no wrong clocks: that needs Linux and a C compiler");
      return null;
    }
    SteppedClocks clocks =
        new SteppedClocks(PreloadedLibrary.compile("steppedclock", directory), directory);
    for (int node = 0; node < size; node++) {
      Files.write(clocks.file(node), new byte[Long.BYTES]);
    }
    return clocks;
  }

  private Path file(int node) {
    return directory.resolve("clock" + node);
  }

  /** The environment variables that a node needs. */
  Map<String, String> environment(int node) {
    return Map.of("LD_PRELOAD", library.toString(), "STEPPED_CLOCK", file(node).toString());
  }

  /** Sets a node's clock to the right time and this much more, or less if it is negative. */
  void set(int node, Duration error) {
    ByteBuffer nanos = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
    nanos.putLong(0, error.toNanos());
    // The node has mapped the file, so its content changes and not the file.
    try (FileChannel channel = FileChannel.open(file(node), StandardOpenOption.WRITE)) {
      channel.write(nanos, 0);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
