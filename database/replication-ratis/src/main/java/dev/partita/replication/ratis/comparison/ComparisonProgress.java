package dev.partita.replication.ratis.comparison;

import dev.partita.base.Clock;
import dev.partita.storage.ChecksummedFile;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores when a replica was last compared with all others, and how far the next comparison is.
 * Losing the file only repeats work, so failures are logged and stop nothing. Thread-safe.
 */
public final class ComparisonProgress {
  private static final Logger LOGGER = LoggerFactory.getLogger(ComparisonProgress.class);

  private final Path file;
  private final Clock clock;
  private volatile long completedMillis;
  private volatile @Nullable Checkpoint checkpoint;

  /** Loads the file, or creates it. */
  public ComparisonProgress(Path file, Clock clock) {
    this.file = file;
    this.clock = clock;
    if (!Files.exists(file) || !load()) {
      restart();
    }
  }

  private boolean load() {
    try {
      String[] words = ChecksummedFile.read(file).split(" ", 2);
      completedMillis = Math.min(Long.parseLong(words[0]), clock.wallMillis());
      checkpoint = words.length == 1 ? null : Checkpoint.decode(words[1]);
      return true;
    } catch (IOException | DamagedFileException | IllegalArgumentException unreadable) {
      LOGGER.warn(
          "Failed to read {}; the comparison starts again: {}", file, unreadable.toString());
      return false;
    }
  }

  /** The time since the last complete comparison; without one, since the file was created. */
  public long ageMillis() {
    return Math.max(0, clock.wallMillis() - completedMillis);
  }

  /** When the age was 0. */
  public long completedMillis() {
    return completedMillis;
  }

  @Nullable Checkpoint checkpoint() {
    return checkpoint;
  }

  /** Resets the age. The next comparison begins at the first key. */
  synchronized void restart() {
    completedMillis = clock.wallMillis();
    store(null);
  }

  synchronized void discardCheckpoint() {
    if (checkpoint != null) {
      store(null);
    }
  }

  synchronized void store(@Nullable Checkpoint next) {
    checkpoint = next;
    try {
      Directories.createDurably(Objects.requireNonNull(file.getParent()));
      ChecksummedFile.write(file, completedMillis + (next == null ? "" : " " + next.encode()));
    } catch (IOException failed) {
      LOGGER.warn("Failed to store the comparison's progress in {}: {}", file, failed.toString());
    }
  }
}
