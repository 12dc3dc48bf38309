package dev.partita.cli.transfer;

import dev.partita.client.JsonTree;
import dev.partita.itemfile.RecordReader;
import dev.partita.model.AttributeType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code partita import} that describe its files. */
final class FormatOptions {
  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "lines (default): one JSON item per line. json, ion, csv: the formats of ImportTable;"
              + " --from-line then counts records.")
  private String format = "lines";

  @Option(
      names = "--delimiter",
      paramLabel = "CHARACTER",
      description = "For csv: one of , ; : | tab space. Default: a comma.")
  private @Nullable String delimiter;

  /** Throws IllegalArgumentException if an option is invalid. */
  void check() {
    if (!List.of("lines", "json", "ion", "csv").contains(format)) {
      throw new IllegalArgumentException("--format must be lines, json, ion or csv");
    }
    if (delimiter != null && !format.equals("csv")) {
      throw new IllegalArgumentException("--delimiter requires --format csv");
    }
    var _ = separator();
  }

  private char separator() {
    String given = Objects.requireNonNullElse(delimiter, ",");
    return switch (given) {
      case "tab", "\\t" -> '\t';
      case "space" -> ' ';
      case ",", ";", ":", "|", "\t", " " -> given.charAt(0);
      default -> throw new IllegalArgumentException("--delimiter must be one of , ; : | tab space");
    };
  }

  /** Reads uncompressed content for a table. */
  ItemSource open(InputStream in, PatientClient client, String table)
      throws IOException, InterruptedException {
    return switch (format) {
      case "json" -> new RecordSource(RecordReader.json(in, false));
      case "ion" -> new RecordSource(RecordReader.ion(in, false));
      case "csv" ->
          new RecordSource(RecordReader.csv(in, separator(), null, keyTypes(client, table)));
      default -> new LineReader(in);
    };
  }

  private static Map<String, AttributeType> keyTypes(PatientClient client, String table)
      throws IOException, InterruptedException {
    String request = new JsonTree(Map.of("TableName", table)).json();
    JsonTree description = client.send("DescribeTable", request.getBytes(StandardCharsets.UTF_8));
    Map<String, AttributeType> types = new HashMap<>();
    for (JsonTree key : description.get("Table").get("AttributeDefinitions").elements()) {
      types.put(
          key.get("AttributeName").text(), AttributeType.valueOf(key.get("AttributeType").text()));
    }
    return types;
  }
}
