package dev.partita.replication.ratis.integrity;

import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Keeps the files of a faulty replica when a snapshot replaces them. */
public final class Quarantine {
  /** Two, so that the retry of an interrupted repair does not discard the original files. */
  private static final int KEPT_PER_GROUP = 2;

  private Quarantine() {}

  /**
   * Links or copies a replica's files to a new numbered directory in {@code directory}.
   *
   * @return the new directory
   */
  public static Path keep(Path directory, Path store, Path log, String reason) throws IOException {
    Directories.createDurably(directory);
    List<Long> numbers =
        Directories.names(directory).stream()
            .filter(name -> name.matches("[1-9]\\d{0,17}"))
            .map(Long::valueOf)
            .sorted()
            .toList();
    for (int old = 0; old <= numbers.size() - KEPT_PER_GROUP; old++) {
      Directories.deleteTree(directory.resolve(numbers.get(old).toString()));
    }
    Path target = directory.resolve(Long.toString(numbers.isEmpty() ? 1 : numbers.getLast() + 1));
    Directories.createDurably(target);
    Files.writeString(target.resolve("REASON"), reason + "\n");
    link(store, target.resolve("store"));
    link(log, target.resolve("log"));
    return target;
  }

  private static void link(Path source, Path target) throws IOException {
    if (Files.isDirectory(source)) {
      Files.createDirectory(target);
      for (String name : Directories.names(source)) {
        link(source.resolve(name), target.resolve(name));
      }
      return;
    }
    try {
      Files.createLink(target, source);
    } catch (NoSuchFileException missing) {
      // Lost with the fault, or removed by a compaction.
    } catch (UnsupportedOperationException | FileSystemException noLinks) {
      Files.copy(source, target);
    }
  }
}
