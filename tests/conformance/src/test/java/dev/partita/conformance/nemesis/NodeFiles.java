package dev.partita.conformance.nemesis;

import dev.partita.testing.Directories;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Damages and replaces the files of a node that is not running. Leaves its quarantine alone. */
record NodeFiles(Path directory) {
  private static final String QUARANTINE = "quarantine";

  /** A replica's paths have its group id, or a UUID that ends with it, as their second name. */
  private static final Pattern GROUP =
      Pattern.compile("[a-z]+/(?:[0-9a-f-]{28}([0-9a-f]{8})|([0-9]+))(?:/.*)?");

  private List<Path> entries() throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      return tree.skip(1)
          .filter(path -> !path.startsWith(directory.resolve(QUARANTINE)))
          .sorted()
          .toList();
    }
  }

  /** The files with content, by their path without numbers and ids, so that new kinds are found. */
  Map<String, List<Path>> byKind() throws IOException {
    return byKind(entries());
  }

  /** Like {@link #byKind()}, separately for the node's own files and those of each replica. */
  List<Map<String, List<Path>>> byOwnerAndKind() throws IOException {
    Map<Integer, List<Path>> owned = new TreeMap<>();
    for (Path file : entries()) {
      Matcher group = GROUP.matcher(directory.relativize(file).toString());
      int owner = -1;
      if (group.matches()) {
        owner =
            group.group(1) != null
                ? Integer.parseInt(group.group(1), 16)
                : Integer.parseInt(group.group(2));
      }
      owned.computeIfAbsent(owner, _ -> new ArrayList<>()).add(file);
    }
    List<Map<String, List<Path>>> owners = new ArrayList<>();
    for (List<Path> files : owned.values()) {
      owners.add(byKind(files));
    }
    owners.removeIf(Map::isEmpty);
    return owners;
  }

  private Map<String, List<Path>> byKind(List<Path> files) throws IOException {
    Map<String, List<Path>> kinds = new TreeMap<>();
    for (Path file : files) {
      if (Files.isRegularFile(file) && Files.size(file) > 0) {
        String kind = directory.relativize(file).toString().replaceAll("[0-9a-f-]{36}|[0-9]+", "#");
        kinds.computeIfAbsent(kind, _ -> new ArrayList<>()).add(file);
      }
    }
    return kinds;
  }

  /** Flips a bit or truncates, before any preallocated zeros. Returns the offset. */
  static int damage(Path file, boolean truncates, RandomGenerator random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int used = bytes.length;
    while (used > 1 && bytes[used - 1] == 0) {
      used--;
    }
    int offset = random.nextInt(used);
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      if (truncates) {
        open.setLength(offset);
      } else {
        open.seek(offset);
        open.write(bytes[offset] ^ (1 << random.nextInt(Byte.SIZE)));
      }
    }
    return offset;
  }

  void copyTo(Path target) throws IOException {
    for (Path entry : entries()) {
      Files.copy(entry, target.resolve(directory.relativize(entry)));
    }
  }

  void restoreFrom(Path copy) throws IOException {
    for (Path entry : entries().reversed()) {
      Files.delete(entry);
    }
    Directories.copy(copy, directory);
  }
}
