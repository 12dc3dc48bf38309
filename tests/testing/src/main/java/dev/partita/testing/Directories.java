package dev.partita.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Copies and deletes directories that a test has made. */
public final class Directories {
  private Directories() {}

  /** Deletes a directory with everything in it. */
  public static void delete(Path directory) throws IOException {
    empty(directory);
    Files.delete(directory);
  }

  /** Deletes everything in a directory, which stays and may be the root of a file system. */
  public static void empty(Path directory) throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path path : tree.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  /** Copies the content of a directory into {@code target}, which is created if it is missing. */
  public static void copy(Path directory, Path target) throws IOException {
    Files.createDirectories(target);
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path path : tree.skip(1).toList()) {
        Files.copy(path, target.resolve(directory.relativize(path)));
      }
    }
  }
}
