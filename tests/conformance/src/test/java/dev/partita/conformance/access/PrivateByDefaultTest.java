package dev.partita.conformance.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.access.identity.AuthMode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerProcess;
import dev.partita.server.access.AccessSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** What a server with default settings leaves in files and logs, and what it does not pretend. */
@Tag("slow")
class PrivateByDefaultTest {
  static final String TABLE =
      """
      {"TableName":"orders","BillingMode":"PAY_PER_REQUEST"%s,
       "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}],
       "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}]}\
      """;
  static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/orders";
  static final String RECOVERY =
      """
      {"TableName":"orders",
       "PointInTimeRecoverySpecification":{"PointInTimeRecoveryEnabled":true}}\
      """;

  @TempDir private Path directory;

  private static String call(ServerProcess server, String operation, String body) {
    return Call.dynamoDb(server.address(), operation, body)
        .header(
            "authorization",
            "AWS4-HMAC-SHA256 Credential=a/20270101/us-east-1/dynamodb/aws4_request,"
                + " SignedHeaders=host, Signature=0")
        .header("x-amz-date", "20270101T000000Z")
        .send()
        .body();
  }

  private static List<Path> tree(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.toList();
    }
  }

  private static void assertPrivate(Path root) throws IOException {
    for (Path path : tree(root)) {
      assertEquals(
          Files.isDirectory(path) ? "rwx------" : "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(path)),
          path.toString());
    }
  }

  @Test
  void dataArchivesAndExportsAreOnlyForTheOwner() throws IOException {
    Path data = directory.resolve("data");
    Path store = directory.resolve("store");
    Files.createDirectories(store.resolve("lake"));
    try (ServerProcess server = ServerProcess.start(data, "--object-store", store.toString())) {
      call(server, "CreateTable", TABLE.formatted(""));
      call(server, "PutItem", "{\"TableName\":\"orders\",\"Item\":{\"id\":{\"S\":\"1\"}}}");
      call(server, "UpdateContinuousBackups", RECOVERY);
      String export = "{\"TableArn\":\"" + ARN + "\",\"S3Bucket\":\"lake\"}";
      assertTrue(call(server, "ExportTableToPointInTime", export).contains("AES256"));
      Patience.await("the export", () -> call(server, "ListExports", "{}").contains("COMPLETED"));
      server.terminate();
    }
    assertPrivate(data);
    assertPrivate(store.resolve("partita-archive"));
    assertPrivate(store.resolve("lake/AWSDynamoDB"));

    for (Path path : tree(data)) {
      Files.setPosixFilePermissions(
          path,
          PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
    }
    try (ServerProcess server = ServerProcess.start(data, "--object-store", store.toString())) {
      server.terminate();
    }
    assertPrivate(data);
  }

  @Test
  void theRequestLogHasNoValues() {
    try (ServerProcess server = ServerProcess.start(directory.resolve("data"), "--log-requests")) {
      call(server, "CreateTable", TABLE.formatted(""));
      String item = "\"Item\":{\"id\":{\"S\":\"secret\"},\"TableName\":{\"S\":\"secret\"}}";
      call(server, "PutItem", "{\"TableName\":\"orders\"," + item + "}");
      String failed =
          call(
              server,
              "PutItem",
              """
              {"TableName":"orders",%s,"ConditionExpression":"attribute_not_exists(id)",
               "ReturnValuesOnConditionCheckFailure":"ALL_OLD"}\
              """
                  .formatted(item));
      assertTrue(failed.contains("secret"), failed);
      call(
          server,
          "BatchWriteItem",
          "{\"RequestItems\":{\"orders\":[{\"PutRequest\":{" + item + "}}]}}");
      call(
          server, "ExecuteStatement", "{\"Statement\":\"SELECT * FROM orders WHERE id='secret'\"}");
      call(server, "GetItem", "{\"TableName\":\"orders\",secret");
      server.terminate();
      String log = String.join("\n", server.output());
      assertFalse(log.contains("secret"), log);
      for (String line :
          List.of(
              "PutItem 200 \\S+ ms orders",
              "PutItem 400 \\S+ ms orders -> ConditionalCheckFailedException",
              "BatchWriteItem 200 \\S+ ms orders",
              "ExecuteStatement 200 \\S+ ms",
              "GetItem 400 \\S+ ms orders -> SerializationException")) {
        assertTrue(server.output().stream().anyMatch(each -> each.matches(".* " + line)), log);
      }
    }
  }

  private ClosedServer durable(@Nullable AuthMode mode) {
    return ClosedServer.start(settings ->
        settings.dataDirectory(directory.resolve("data")).access(new AccessSettings(mode, null)));
  }

  private static Call unverified(ClosedServer server, String operation, String body) {
    return Call.dynamoDb(server.endpoint(), operation, body)
        .signed(AwsBasicCredentials.create("a", "b"), "dynamodb");
  }

  private static String policy(String effect) {
    return """
    "{'Statement':{'Effect':'%s','Principal':{'AWS':'000000000000'},\
    'Action':'dynamodb:Scan','Resource':'%s'}}\"\
    """
        .formatted(effect, ARN)
        .replace("'", "\\\"");
  }

  @Test
  void aDenyIsNotAcceptedByAServerThatIsOpenOnlyByDefault() {
    String put = "{\"ResourceArn\":\"" + ARN + "\",\"Policy\":%s}";
    String deny = put.formatted(policy("Deny"));
    try (ClosedServer server = durable(null)) {
      unverified(server, "CreateTable", TABLE.formatted(",\"ResourcePolicy\":" + policy("Deny")))
          .expect(400, "--auth required");
      unverified(server, "CreateTable", TABLE.formatted("")).expect(200, "orders");
      unverified(server, "PutResourcePolicy", deny).expect(400, "--auth open");
      unverified(server, "PutResourcePolicy", put.formatted(policy("Allow")))
          .expect(200, "RevisionId");
    }
    try (ClosedServer server = durable(AuthMode.OPEN)) {
      unverified(server, "PutResourcePolicy", deny).expect(200, "RevisionId");
    }
    try (ClosedServer server = durable(null)) {
      server.iam("set-mode", Map.of("Mode", "warn"));
      unverified(server, "PutResourcePolicy", deny).expect(200, "RevisionId");
    }
  }

  @Test
  void aRestartWithTheSameSettingsDoesNotReopenAServer() {
    try (ClosedServer server = durable(AuthMode.OPEN)) {
      server.iam("set-mode", Map.of("Mode", "required"));
    }
    try (ClosedServer server = durable(AuthMode.OPEN)) {
      server.listTables().expect(400, "MissingAuthenticationTokenException");
    }
  }
}
