package dev.partita.conformance.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.client.JsonTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/** Exports that lack the last minute of writes, and their bucket. The caller synchronizes. */
final class SimulatedExports {
  private static final int FILES = 4;

  /** By path. */
  final Map<String, byte[]> objects = new HashMap<>();

  /** Whether the next export fails. */
  boolean fails;

  private final Map<String, Map<String, Object>> exports = new HashMap<>();

  int count() {
    return exports.size();
  }

  Map<String, ?> start(JsonTree request, SimulatedTable table, long now) throws IOException {
    String id = request.get("ClientToken").text();
    String arn = table.arn + "/export/" + id;
    if (!exports.containsKey(arn)) {
      List<JsonTree> items = List.copyOf(table.at(now - 60_000).values());
      String bucket = "/" + request.get("S3Bucket").text() + "/";
      String folder = request.get("S3Prefix").text() + "/AWSDynamoDB/" + id + "/";
      StringBuilder manifest = new StringBuilder();
      for (int file = 0; file < FILES; file++) {
        // The last partition is empty.
        int from = Math.min(items.size(), file * items.size() / (FILES - 1));
        int to = Math.min(items.size(), (file + 1) * items.size() / (FILES - 1));
        byte[] content = file == FILES - 1 ? new byte[0] : gzip(items.subList(from, to));
        String key = folder + "data/file" + file + ".json.gz";
        objects.put(bucket + key, content);
        manifest.append(
            "{\"itemCount\":%d,\"md5Checksum\":\"%s\",\"dataFileS3Key\":\"%s\"}\n"
                .formatted(to - from, md5(content), key));
      }
      objects.put(bucket + folder + "manifest-files.json", manifest.toString().getBytes(UTF_8));
      Map<String, Object> export = new HashMap<>();
      export.put("ExportArn", arn);
      export.put("TableId", "id-" + table.name);
      export.put("ExportStatus", fails ? "FAILED" : "COMPLETED");
      export.put("FailureCode", fails ? "S3AccessDenied" : "");
      export.put("ExportManifest", folder + "manifest-summary.json");
      export.put("ItemCount", BigDecimal.valueOf(items.size()));
      exports.put(arn, export);
      fails = false;
    }
    return running(arn);
  }

  private static Map<String, ?> running(String arn) {
    return Map.of("ExportDescription", Map.of("ExportArn", arn, "ExportStatus", "IN_PROGRESS"));
  }

  Map<String, ?> describe(JsonTree request, boolean isRunning) {
    String arn = request.get("ExportArn").text();
    return isRunning ? running(arn) : Map.of("ExportDescription", exports.get(arn));
  }

  private static byte[] gzip(List<JsonTree> items) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      for (JsonTree item : items) {
        out.write(("{\"Item\":" + item.json() + "}\n").getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  private static String md5(byte[] content) {
    try {
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(content));
    } catch (NoSuchAlgorithmException missing) {
      throw new AssertionError(missing);
    }
  }
}
