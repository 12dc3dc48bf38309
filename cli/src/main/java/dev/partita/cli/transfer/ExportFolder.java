package dev.partita.cli.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.partita.base.file.DurableFile;
import dev.partita.client.JsonTree;
import dev.partita.itemfile.TextReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder that ExportTableToPointInTime writes, on AWS or here.
 *
 * @param summary manifest-summary.json; without a value if it is missing
 */
record ExportFolder(Path folder, JsonTree summary) {
  private static final String FILES = "manifest-files.json";
  private static final String SUMMARY = "manifest-summary.json";
  private static final int MANIFEST_CHARS_MAX = 64 << 20;

  /** The export that has this folder or manifest; null if there is none. */
  static @Nullable ExportFolder find(Path given) throws IOException {
    boolean isManifest = Set.of(FILES, SUMMARY).contains(DumpDirectory.name(given));
    Path folder = isManifest ? DurableFile.directory(given) : given;
    if (!isManifest && !Files.exists(folder.resolve(FILES))) {
      if (Files.exists(folder.resolve("_started"))) {
        throw new IOException(folder + " is an unfinished export: it has no " + FILES);
      }
      return null;
    }
    Path summary = folder.resolve(SUMMARY);
    List<JsonTree> values = Files.exists(summary) ? parse(summary) : List.of();
    return new ExportFolder(folder, values.isEmpty() ? new JsonTree(null) : values.getFirst());
  }

  private static List<JsonTree> parse(Path manifest) throws IOException {
    String text = TextReader.readAll(manifest, null, MANIFEST_CHARS_MAX);
    ExportChecksums.checkManifest(manifest);
    try {
      return JsonTree.parseAll(text.getBytes(StandardCharsets.UTF_8));
    } catch (JsonProcessingException | NumberFormatException invalid) {
      throw new IOException(manifest + " is not valid JSON", invalid);
    }
  }

  /**
   * The verified data files. A full export has them in its folder, an incremental one beside it.
   */
  List<ItemSource> sources() throws IOException {
    Path manifest = folder.resolve(FILES);
    List<ItemSource> sources = new ArrayList<>();
    for (JsonTree entry : parse(manifest)) {
      String key = entry.get("dataFileS3Key").text();
      String name = key.substring(key.lastIndexOf('/') + 1);
      if (!name.matches("\\w[\\w.-]*")) {
        throw new IOException(manifest + " has an entry without a valid dataFileS3Key");
      }
      Path file =
          Stream.of("data/", "../data/", "")
              .flatMap(data -> Stream.of(data + name, data + name.replaceFirst("\\.gz$", "")))
              .map(folder::resolve)
              .filter(Files::isRegularFile)
              .findFirst()
              .orElseThrow(
                  () -> new IOException(manifest + " lists " + key + ", which is missing"));
      // The checksum does not apply to a file that the user has decompressed.
      if (entry.get("md5Checksum").value() instanceof String md5 && file.endsWith(name)) {
        ExportChecksums.check(file, md5, manifest);
      }
      sources.add(new ItemSource(file, /* isListed= */ true, itemCount(entry)));
    }
    long listed = sources.stream().mapToLong(source -> source.records().orElse(0)).sum();
    long expected = itemCount(summary).orElse(listed);
    if (listed != expected && sources.stream().allMatch(source -> source.records().isPresent())) {
      throw new IOException(
          "%s lists %d records, but the export has %d; copy the export again"
              .formatted(manifest, listed, expected));
    }
    return sources;
  }

  private static OptionalLong itemCount(JsonTree entry) {
    return entry.get("itemCount").value() instanceof BigDecimal count
        ? OptionalLong.of(count.longValue())
        : OptionalLong.empty();
  }

  /** Throws unless each incremental export continues the previous export of its table. */
  static void requireOrder(List<ExportFolder> exports) throws IOException {
    Map<String, ExportFolder> latest = new HashMap<>();
    for (ExportFolder export : exports) {
      if (exports.size() > 1 && !export.summary.isThere()) {
        throw new IOException(
            "%s has no %s, so the order of the exports is unknown; import them one at a time"
                .formatted(export.folder, SUMMARY));
      }
      ExportFolder previous = latest.put(export.summary.get("tableId").text(), export);
      if (previous != null) {
        export.requireAfter(previous);
      } else if (latest.size() > 1 && export.time("exportFromTime") != null) {
        throw new IOException(
            export.folder
                + " has the changes of another table than the exports before it;"
                + " if that is intended, import it separately");
      }
    }
  }

  private void requireAfter(ExportFolder previous) throws IOException {
    Instant reached = previous.end();
    Instant end = end();
    Instant start = time("exportFromTime");
    boolean hasChanges = start != null || previous.time("exportFromTime") != null;
    if (hasChanges && reached != null && end != null && end.isBefore(reached)) {
      throw new IOException(
          "%s is older than %s; give the exports oldest first".formatted(folder, previous.folder));
    }
    if (reached != null && start != null && start.isAfter(reached)) {
      throw new IOException(
          "%s does not continue %s: the changes between %s and %s are missing"
              .formatted(folder, previous.folder, reached, start));
    }
  }

  private @Nullable Instant end() throws IOException {
    return time(summary.get("exportToTime").isThere() ? "exportToTime" : "exportTime");
  }

  private @Nullable Instant time(String member) throws IOException {
    try {
      return summary.get(member).value() instanceof String text ? Instant.parse(text) : null;
    } catch (DateTimeParseException invalid) {
      throw new IOException(folder.resolve(SUMMARY) + " has an invalid " + member, invalid);
    }
  }
}
