package dev.partita.cli.transfer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the files in a directory of dynamodump, {@code TABLE/schema.json} and {@code TABLE/data/*},
 * or in any other directory of item files.
 */
final class DumpDirectory {
  private static final String SCHEMA = "schema.json";

  private DumpDirectory() {}

  /** The entries by name, without hidden ones. */
  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(entry -> !name(entry).startsWith(".")).sorted().toList();
    }
  }

  static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  /** The schema files of a table's directory, or of a directory of those. */
  static List<Path> schemas(Path directory) throws IOException {
    if (Files.exists(directory.resolve(SCHEMA))) {
      return List.of(directory.resolve(SCHEMA));
    }
    return list(directory).stream().map(sub -> sub.resolve(SCHEMA)).filter(Files::exists).toList();
  }

  /** The subdirectory for a table if there is one, else the directory itself. */
  static Path ofTable(Path directory, String table) throws IOException {
    return list(directory).stream()
        .filter(entry -> Files.isDirectory(entry) && name(entry).equals(table))
        .findFirst()
        .orElse(directory);
  }

  /**
   * The item files in a table's directory that is not an {@link ExportFolder}.
   *
   * @param notes receives what is skipped
   */
  static List<ItemSource> items(Path directory, Consumer<String> notes) throws IOException {
    Path data = directory.resolve("data");
    for (Path entry : list(directory)) {
      if (Files.isDirectory(entry) && ExportFolder.find(entry) != null) {
        throw new IOException(
            "%s contains exports; give their folders, such as %s, oldest first"
                .formatted(directory, entry));
      }
      if (Files.isDirectory(data) && !entry.equals(data) && !name(entry).equals(SCHEMA)) {
        if (Files.isDirectory(entry) || StrayFiles.mayHoldData(entry, List.of())) {
          throw new IOException(
              "%s may hold items, but only the files in %s are read; move it"
                  .formatted(entry, data));
        }
        notes.accept("skipped " + entry + ": only the files in " + data + " are read");
      }
    }
    List<ItemSource> files = new ArrayList<>();
    for (Path entry : list(Files.isDirectory(data) ? data : directory)) {
      if (Files.isDirectory(entry)) {
        throw new IOException(
            directory + " must have the files of one table, but has the directory " + name(entry));
      }
      if (!name(entry).equals(SCHEMA)) {
        files.add(new ItemSource(entry));
      }
    }
    return files;
  }
}
