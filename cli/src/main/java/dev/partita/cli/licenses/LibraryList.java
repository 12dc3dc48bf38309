package dev.partita.cli.licenses;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Writes the file {@code THIRD-PARTY} for the libraries on its own class path. */
final class LibraryList {
  private static final String ADDITIONS = "additions.txt";

  private LibraryList() {}

  /** The arguments are the folder of additions, the Apache licence, and the file to write. */
  static void main(String[] arguments) throws IOException {
    List<Path> jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(Path::of)
            .filter(Files::isRegularFile)
            .filter(jar -> !jar.getFileName().toString().startsWith("partita-"))
            .toList();
    String text = of(jars, Path.of(arguments[0]), Files.readString(Path.of(arguments[1])));
    Path output = Path.of(arguments[2]);
    Files.createDirectories(output.getParent());
    Files.writeString(output, text);
  }

  /**
   * Lists the libraries, and then each distinct text with the libraries that it belongs to.
   *
   * @throws IOException if a library has no licence text, or an addition has no library
   */
  static String of(List<Path> jars, Path folder, String apache) throws IOException {
    List<Library> libraries = new ArrayList<>();
    for (Path jar : jars) {
      libraries.add(Library.read(jar));
    }
    libraries.sort(Comparator.comparing(Library::name));
    Map<String, List<String>> additions = additions(folder);
    Set<String> unused = new TreeSet<>(additions.keySet());
    Map<String, String> licenses = new TreeMap<>();
    Map<String, Set<String>> owners = new LinkedHashMap<>();
    for (Library library : libraries) {
      unused.remove(library.group());
      List<String> texts = new ArrayList<>(additions.getOrDefault(library.group(), List.of()));
      if (library.isApache()) {
        texts.add(apache);
      }
      if (texts.isEmpty() && !library.hasOwnLicenseText()) {
        throw new IOException(
            "%s %s has no licence text; add it to %s"
                .formatted(library.name(), library.licenses(), folder.resolve(ADDITIONS)));
      }
      texts.addAll(library.texts().values());
      for (String text : texts) {
        owners
            .computeIfAbsent(text.replace("\r", "").strip(), _ -> new TreeSet<>())
            .add(library.name());
      }
      licenses.put(
          library.name(),
          library.licenses().isEmpty() ? "see below" : String.join("; ", library.licenses()));
    }
    if (!unused.isEmpty()) {
      throw new IOException(ADDITIONS + " names groups that are not shipped: " + unused);
    }
    return format(licenses, owners);
  }

  private static String format(Map<String, String> licenses, Map<String, Set<String>> owners) {
    StringBuilder out =
        new StringBuilder("Libraries, and the licences that their POMs declare\n\n");
    licenses.forEach((name, declared) -> out.append("%-72s %s\n".formatted(name, declared)));
    owners.forEach((text, names) -> {
      out.append('\n').append("=".repeat(80)).append('\n');
      names.forEach(name -> out.append("For ").append(name).append('\n'));
      out.append('\n').append(text).append('\n');
    });
    return out.toString();
  }

  /** The added texts by Maven group. */
  private static Map<String, List<String>> additions(Path folder) throws IOException {
    Map<String, List<String>> additions = new HashMap<>();
    for (String line : Files.readAllLines(folder.resolve(ADDITIONS))) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] fields = line.split(" \\| ", -1);
      if (fields.length != 3) {
        throw new IOException(ADDITIONS + " expects group | licence | copyright, not: " + line);
      }
      additions
          .computeIfAbsent(fields[0], _ -> new ArrayList<>())
          .add(fields[2] + "\n\n" + Files.readString(folder.resolve(fields[1])));
    }
    return additions;
  }
}
