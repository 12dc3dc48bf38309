package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.client.JsonTree;
import dev.partita.testing.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ExportDescription;
import software.amazon.awssdk.services.dynamodb.model.ExportTableToPointInTimeRequest;
import software.amazon.awssdk.services.dynamodb.model.ImportTableDescription;
import software.amazon.awssdk.services.dynamodb.model.ImportTableRequest;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/**
 * Runs exports, imports and bulk operations with the bucket {@code lake} of a folder store. Bulk
 * operations and export filters are newer than the SDK of these tests and use plain HTTP.
 */
record TransferFixture(DynamoDbClient sdk, RawClient raw, Path bucket) {
  static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:";

  /** Provides one fixture to all test classes. Its server's clock only moves forward. */
  static final class Shared implements ParameterResolver {
    private record Started(Server server, Path directory) implements AutoCloseable {
      static Started start() {
        try {
          Path directory = Files.createTempDirectory("partita-transfer");
          return new Started(Server.start(directory, options(directory)), directory);
        } catch (IOException failed) {
          throw new UncheckedIOException(failed);
        }
      }

      @Override
      public void close() throws IOException {
        server.close();
        Directories.delete(directory);
      }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == TransferFixture.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      Started started =
          context
              .getRoot()
              .getStore(ExtensionContext.Namespace.GLOBAL)
              .computeIfAbsent(Started.class, _ -> Started.start(), Started.class);
      return of(started.server, started.directory);
    }
  }

  /** Creates the store below a directory, and returns the options of a server that uses it. */
  static String[] options(Path directory) throws IOException {
    Path store = Files.createDirectories(directory.resolve("store/lake")).getParent();
    return new String[] {"--test-controls", "--object-store", store.toString()};
  }

  static TransferFixture of(Server server, Path directory) {
    return new TransferFixture(server.sdk(), server.raw(), directory.resolve("store/lake"));
  }

  /** Parses JSON, which may have apostrophes for quotation marks. */
  static JsonTree json(String text) {
    try {
      return JsonTree.parse(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    } catch (IOException malformed) {
      throw new AssertionError(text, malformed);
    }
  }

  JsonTree call(String operation, String body) {
    RawClient.Answer answer = raw.post(operation, body);
    assertEquals(200, answer.status(), answer.text());
    return json(answer.text());
  }

  /** Moves the server's clock forward and returns its time. */
  Instant shift(String by) {
    return Instant.parse(
        raw.postToAdmin("test-controls/shift-clock", "{'By':'" + by + "'}")
            .json()
            .text("Clock")
            .orElseThrow());
  }

  void write(String key, String text) throws IOException {
    Files.createDirectories(bucket.resolve(key).getParent());
    Files.writeString(bucket.resolve(key), text.replace('\'', '"'));
  }

  /** Records with the keys {@code from} to {@code to}, exclusive. */
  static String records(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(key -> "{'Item':{'p':{'S':'" + key + "'}}}\n")
        .collect(Collectors.joining());
  }

  List<String> lines(String key) throws IOException {
    try (InputStream file = Files.newInputStream(bucket.resolve(key));
        InputStream in = key.endsWith(".gz") ? new GZIPInputStream(file) : file) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  Set<JsonTree> items(String table) {
    Set<JsonTree> items = new HashSet<>();
    JsonTree start = new JsonTree(null);
    do {
      JsonTree page =
          call(
              "Scan",
              "{'TableName':'%s','ConsistentRead':true,'ExclusiveStartKey':%s}"
                  .formatted(table, start.json()));
      items.addAll(page.get("Items").elements());
      start = page.get("LastEvaluatedKey");
    } while (start.isThere());
    return items;
  }

  void put(String table, String item) {
    call("PutItem", "{'TableName':'" + table + "','Item':" + item + "}");
  }

  String withRecovery(String table) {
    sdk.updateContinuousBackups(r ->
        r.tableName(table)
            .pointInTimeRecoverySpecification(s -> s.pointInTimeRecoveryEnabled(true)));
    return table;
  }

  static ExportTableToPointInTimeRequest.Builder exportOf(String table) {
    return ExportTableToPointInTimeRequest.builder()
        .tableArn(ARN + "table/" + table)
        .s3Bucket("lake")
        .s3Prefix(table);
  }

  String start(ExportTableToPointInTimeRequest.Builder request) {
    return sdk.exportTableToPointInTime(request.build()).exportDescription().exportArn();
  }

  ExportDescription run(ExportTableToPointInTimeRequest.Builder request) {
    return awaitExport(start(request));
  }

  ExportDescription awaitExport(String arn) {
    Supplier<ExportDescription> state =
        () -> sdk.describeExport(r -> r.exportArn(arn)).exportDescription();
    Patience.await(arn + " ends", () -> state.get().endTime() != null);
    return state.get();
  }

  /** The lines of an export, after checking all counts and checksums of its manifests. */
  List<String> exported(ExportDescription export) throws Exception {
    assertEquals("COMPLETED", export.exportStatusAsString(), export.failureMessage());
    JsonTree summary = json(lines(export.exportManifest()).getFirst());
    String files = summary.get("manifestFilesS3Key").text();
    for (String manifest : List.of(export.exportManifest(), files)) {
      assertEquals(
          md5(manifest), Files.readString(bucket.resolve(manifest.replace(".json", ".md5"))));
    }
    List<String> all = new ArrayList<>();
    for (String line : lines(files)) {
      String key = json(line).get("dataFileS3Key").text();
      List<String> data = lines(key);
      assertEquals(md5(key), json(line).get("md5Checksum").text());
      assertEquals(data.size(), json(line).get("itemCount").number().intValue());
      all.addAll(data);
    }
    assertEquals(all.size(), export.itemCount());
    assertEquals(all.size(), summary.get("itemCount").number().intValue());
    return all;
  }

  private String md5(String key) throws Exception {
    return Base64.getEncoder()
        .encodeToString(
            MessageDigest.getInstance("MD5").digest(Files.readAllBytes(bucket.resolve(key))));
  }

  /** An import of the JSON objects under a prefix into a table with the string key p. */
  static ImportTableRequest.Builder importOf(String table, String prefix) {
    var keys = Tables.request(table, ScalarAttributeType.S).build();
    return ImportTableRequest.builder()
        .s3BucketSource(s -> s.s3Bucket("lake").s3KeyPrefix(prefix))
        .inputFormat("DYNAMODB_JSON")
        .tableCreationParameters(t ->
            t.tableName(table)
                .billingMode("PAY_PER_REQUEST")
                .keySchema(keys.keySchema())
                .attributeDefinitions(keys.attributeDefinitions()));
  }

  String start(ImportTableRequest.Builder request) {
    return sdk.importTable(request.build()).importTableDescription().importArn();
  }

  ImportTableDescription run(ImportTableRequest.Builder request) {
    return awaitImport(start(request));
  }

  ImportTableDescription describeImport(String arn) {
    return sdk.describeImport(r -> r.importArn(arn)).importTableDescription();
  }

  ImportTableDescription awaitImport(String arn) {
    Patience.await(arn + " ends", () -> describeImport(arn).endTime() != null);
    return describeImport(arn);
  }

  /** The status, and the processed, imported and failed records. */
  static String outcome(ImportTableDescription job) {
    return "%s %d %d %d"
        .formatted(
            job.importStatus(),
            job.processedItemCount(),
            job.importedItemCount(),
            job.errorCount());
  }

  /** A bulk put of the objects whose prefix is the table's name, at the lowest rate. */
  static String bulkOf(String table) {
    return """
    {'TableName':'@T','ClientToken':'token-@T','MaxWriteRequestUnits':1024,
    'InputS3Configuration':{'S3Bucket':'lake','S3KeyPrefix':'@T','InputFormat':'DYNAMODB_JSON'},
    'OutputS3Configuration':{'S3KeyPrefix':'out','S3Bucket':'lake',
    'OutputType':['ERROR','CONDITION_CHECK_FAILURE']}}\
    """
        .replace("@T", table);
  }

  /** Starts a bulk operation and skips its start delay. */
  String startBulk(String request) {
    String arn =
        call("StartBulkPutItems", request)
            .get("BulkOperationDescription")
            .get("BulkOperationArn")
            .text();
    shift("3s");
    return arn;
  }

  JsonTree describeBulk(String arn) {
    return call("DescribeBulkOperation", "{'BulkOperationArn':'" + arn + "'}")
        .get("BulkOperationDescription");
  }

  void awaitBulkProgress(String arn) {
    Patience.await(
        arn + " has a checkpoint",
        () -> describeBulk(arn).get("ProcessedItemCount").number().signum() > 0);
  }

  JsonTree awaitBulk(String arn) {
    Patience.await(arn + " ends", () -> describeBulk(arn).get("EndTime").isThere());
    return describeBulk(arn);
  }

  /** The status, and the processed and failed records. */
  static String outcome(JsonTree job) {
    return Stream.of("BulkOperationStatus", "ProcessedItemCount", "FailedItemCount")
        .map(name -> job.get(name).text())
        .collect(Collectors.joining(" "));
  }
}
