package dev.partita.tidy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds and reads files of the repository. */
final class SourceTree {
  private SourceTree() {}

  /** The root directory of the repository. */
  static Path root() {
    Path directory = Path.of("").toAbsolutePath();
    while (!Files.exists(directory.resolve("tidy/pom.xml"))) {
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

  /** The main and test sources of all modules. */
  static List<Path> javaFiles() {
    try (Stream<Path> modules = Files.list(root())) {
      List<Path> found = new ArrayList<>();
      for (Path module : modules.filter(path -> Files.exists(path.resolve("pom.xml"))).toList()) {
        Path source = module.resolve("src");
        if (Files.exists(source)) {
          found.addAll(files(source, ".java"));
        }
      }
      return found;
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
