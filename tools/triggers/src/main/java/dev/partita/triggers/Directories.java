package dev.partita.triggers;

import java.io.File;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Makes changes to directories survive power loss. */
final class Directories {
  private Directories() {}

  /**
   * Forces the entries of a directory to disk. Does nothing on systems where directories cannot be
   * opened.
   */
  static void force(@Nullable Path directory) throws IOException {
    boolean windows = File.separatorChar == '\\';
    if (directory == null || windows) {
      return;
    }
    // Unlike a FileChannel, this is not closed by the interrupt that stops a consumer.
    try (AsynchronousFileChannel channel =
        AsynchronousFileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
