package dev.partita.conformance.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.partita.base.Formats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Data directories written by a released build: a zip file with one directory per node, and {@code
 * expected.json} with the time of writing and what that build itself read from them.
 */
record Fixture(int format, Scenario scenario) {
  static final Path RESOURCES = Path.of("../conformance/src/test/resources/released");
  private static final String EXPECTED = "expected.json";

  /** Diagnostics that name the machine; no build reads them. */
  private static final Pattern OMITTED = Pattern.compile("LOG(\\.old.*)?|in_use\\.lock");

  /** How the directories were written. */
  enum Scenario {
    STOPPED_ONE_GROUP(1, false),
    STOPPED_THREE_GROUPS(3, false),
    KILLED_ONE_GROUP(1, true),
    KILLED_THREE_GROUPS(3, true),
    KILLED_CLUSTER(2, true);

    final int groups;
    final boolean killed;

    Scenario(int groups, boolean killed) {
      this.groups = groups;
      this.killed = killed;
    }
  }

  /** The fixtures that a format must have. Format 1 had no clusters. */
  static Stream<Fixture> of(int format) {
    return Stream.of(Scenario.values())
        .filter(scenario -> format > 1 || scenario != Scenario.KILLED_CLUSTER)
        .map(scenario -> new Fixture(format, scenario));
  }

  /** The formats with fixtures. Only the newest may lack them, until it is released. */
  static IntStream formats() {
    int newest = Formats.CURRENT.newest();
    return IntStream.rangeClosed(1, Files.exists(directory(newest)) ? newest : newest - 1);
  }

  static Path directory(int format) {
    return RESOURCES.resolve("format-" + format);
  }

  /** Whether it contains backups. The cluster has no object store. */
  boolean hasArchives() {
    return format >= 4 && scenario != Scenario.KILLED_CLUSTER;
  }

  private Path archive() {
    return directory(format)
        .resolve(scenario.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".zip");
  }

  /** The nodes, not yet started, whose data directories are in {@code root}. */
  Deployment deployment(Path root) {
    return scenario == Scenario.KILLED_CLUSTER
        ? Deployment.clusterOnFixedPorts(root, scenario.groups)
        : Deployment.server(root, scenario.groups);
  }

  /** The files to archive, by their names relative to {@code root}. */
  static Map<String, byte[]> files(Path root) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.skip(1).toList()) {
        if (Files.isDirectory(path)) {
          files.put(root.relativize(path) + "/", new byte[0]);
        } else if (!OMITTED.matcher(path.getFileName().toString()).matches()) {
          files.put(root.relativize(path).toString(), Files.readAllBytes(path));
        }
      }
    }
    return files;
  }

  void save(Map<String, byte[]> files, Instant time, JsonNode dump) throws IOException {
    save(archive(), files, time, dump);
  }

  static void save(Path archive, Map<String, byte[]> files, Instant time, JsonNode dump)
      throws IOException {
    Files.createDirectories(archive.getParent());
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
      zip.putNextEntry(new ZipEntry(EXPECTED));
      zip.write(JsonClient.JSON.writeValueAsBytes(Map.of("Time", time.toString(), "Dump", dump)));
    }
  }

  /**
   * An extracted fixture.
   *
   * @param program the build under test, with its clock set back to {@code time}
   * @param dump see {@link DatabaseDump}
   */
  record Extracted(Program program, Instant time, JsonNode dump) {}

  Extracted extract(Path root) throws IOException {
    Extracted extracted = extract(archive(), root);
    if (format >= 2 && format <= 4) {
      // Those builds wrongly reported the warm throughput from before the split to 8 partitions.
      ObjectNode warm = (ObjectNode) extracted.dump().at("/orders/Description/WarmThroughput");
      warm.put("ReadUnitsPerSecond", 24_000).put("WriteUnitsPerSecond", 8_000);
    }
    return extracted;
  }

  static Extracted extract(Path archive, Path root) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(root.resolve(entry.getName()));
        } else {
          Files.copy(zip, root.resolve(entry.getName()));
        }
      }
    }
    JsonNode expected = JsonClient.parse(Files.readString(root.resolve(EXPECTED)));
    Instant time = Instant.parse(expected.required("Time").asText());
    Program program = Program.current(ClockAgent.option(root.resolve("clock.jar"), time));
    return new Extracted(program, time, expected.required("Dump"));
  }
}
