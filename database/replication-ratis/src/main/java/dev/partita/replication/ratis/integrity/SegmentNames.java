package dev.partita.replication.ratis.integrity;

import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the names of new log segments durable. Ratis forces a segment but not its directory, and
 * POSIX allows such a file to vanish in a power failure. Not thread-safe.
 */
final class SegmentNames {
  private final Path directory;

  /** The open segment when the directory was last forced. Ratis renames it before the next one. */
  private @Nullable Path open;

  SegmentNames(Path directory) {
    this.directory = directory;
  }

  /** Forces the directory if a segment may have been created since the last call. */
  void force() throws IOException {
    if (open == null || !Files.exists(open)) {
      List<Segment> segments = Segment.list(directory);
      if (!segments.isEmpty()) {
        Directories.force(directory.resolve("current"));
        open = segments.getLast().isOpen() ? segments.getLast().path() : null;
      }
    }
  }

  /** The open segment may be deleted and created again under the same name. */
  void invalidate() {
    open = null;
  }
}
