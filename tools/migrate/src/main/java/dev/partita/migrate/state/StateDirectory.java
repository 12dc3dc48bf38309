package dev.partita.migrate.state;

import dev.partita.base.file.PrivateFiles;
import dev.partita.base.lock.LockedFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The layout and the locks of a state directory. */
public record StateDirectory(Path root) {
  /** The next step after a failure that lost changes. */
  public static final String START_OVER =
      "this migration cannot continue: start a new one, with a new state directory and empty"
          + " target tables";

  /** Others hold a lock for an instant to see whether it is free. */
  private static final int LOCK_ATTEMPTS = 20;

  private static final long LOCK_PAUSE_MILLIS = 50;

  /** The locks of a directory. */
  public enum Lock {
    /** Held by the process that copies and follows. */
    RUN,
    /** Held by the command that waits for a verification or a cut-over. */
    JOB
  }

  /** The file with the definition. */
  public StateFile<MigrationState> state() {
    return new StateFile<>(root.resolve("migration.json"), MigrationState.class);
  }

  /** The files of all tables in one direction. */
  public Path tables(boolean isReversed) {
    return root.resolve(isReversed ? "reverse" : "forward");
  }

  /** The temporary files of a verification. */
  public Path scratch() {
    return root.resolve("verify");
  }

  /** The keys that the last verification reported. */
  public Path differences() {
    return root.resolve("differences.jsonl");
  }

  /** The items that repairs have overwritten or deleted. */
  public Path replaced() {
    return root.resolve("replaced.jsonl");
  }

  /** Creates the directory, for its owner only. One with other files is refused. */
  public void create() throws IOException {
    try {
      if (!Files.isDirectory(root)) {
        Files.createDirectories(root);
      }
    } catch (IOException failed) {
      throw writeFailure(root, failed);
    }
    try (Stream<Path> files = Files.list(root)) {
      if (!Files.exists(file(Lock.RUN))
          && !Files.exists(state().path())
          && files.anyMatch(file -> !file.endsWith("lost+found"))) {
        throw new IOException(root + " has other files; give a new or empty directory");
      }
    }
    PrivateFiles.tighten(root);
  }

  /** Takes a lock; null if another process holds it. */
  public @Nullable LockedFile tryLock(Lock lock) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
      LockedFile locked = open(lock);
      if (locked != null) {
        return locked;
      }
      Thread.sleep(LOCK_PAUSE_MILLIS);
    }
    return null;
  }

  /** Whether a process holds a lock. */
  public boolean isHeld(Lock lock) throws IOException {
    if (!Files.exists(file(lock))) {
      return false;
    }
    try (LockedFile locked = open(lock)) {
      return locked == null;
    }
  }

  private @Nullable LockedFile open(Lock lock) throws IOException {
    try {
      return LockedFile.tryOpen(file(lock));
    } catch (IOException failed) {
      throw writeFailure(file(lock), failed);
    }
  }

  private Path file(Lock lock) {
    return root.resolve(lock.name().toLowerCase(Locale.ROOT) + ".lock");
  }

  /** Deletes a directory with its files, if it exists. */
  public static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  /** Explains a failed write to the state directory. */
  public static IOException writeFailure(Path file, IOException failed) {
    String reason =
        switch (failed) {
          case AccessDeniedException _ -> "permission denied";
          case FileSystemException system ->
              Objects.requireNonNullElse(system.getReason(), system.getClass().getSimpleName());
          default -> String.valueOf(failed.getMessage());
        };
    return new IOException(
        "failed to write %s: %s; make room or correct this, then run the command again"
            .formatted(file, reason),
        failed);
  }
}
