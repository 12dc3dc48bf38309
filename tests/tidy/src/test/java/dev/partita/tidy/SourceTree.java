package dev.partita.tidy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and reads files of the repository. */
final class SourceTree {
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

  private SourceTree() {}

  /** The root directory of the repository. */
  static Path root() {
    Path directory = Path.of("").toAbsolutePath();
    while (!Files.exists(directory.resolve("tests/tidy/pom.xml"))) {
      Path parent = directory.getParent();
      if (parent == null) {
        throw new IllegalStateException("not inside the source tree");
      }
      directory = parent;
    }
    return directory;
  }

  /** The files under a directory whose names have this ending. */
  static List<Path> files(Path directory, String ending) {
    try (Stream<Path> tree = Files.walk(directory)) {
      return tree.filter(path -> path.toString().endsWith(ending)).sorted().toList();
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /** The directories of the modules that the root POM lists. */
  static List<Path> modules() {
    Path root = root();
    return MODULE
        .matcher(read(root.resolve("pom.xml")))
        .results()
        .map(module -> root.resolve(module.group(1)))
        .toList();
  }

  /** The main and test sources of all modules. */
  static List<Path> javaFiles() {
    return modules().stream()
        .flatMap(module -> files(module.resolve("src"), ".java").stream())
        .toList();
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
