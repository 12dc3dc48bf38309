package dev.partita.conformance.access;

import static dev.partita.conformance.access.PrivateByDefaultTest.ARN;
import static dev.partita.conformance.access.PrivateByDefaultTest.RECOVERY;
import static dev.partita.conformance.access.PrivateByDefaultTest.TABLE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.server.setting.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that requires signatures reports encryption only if its disks are encrypted. */
class EncryptionRequestsTest {
  private static final String ENABLED = ",\"SSESpecification\":{\"Enabled\":true}";
  private static final String EXPORT = "{\"TableArn\":\"" + ARN + "\",\"S3Bucket\":\"lake\"%s}";
  private static final String AES256 = ",\"S3SseAlgorithm\":\"AES256\"";

  @TempDir private Path data;

  private static Call call(ClosedServer server, String operation, String body) {
    return Call.dynamoDb(server.endpoint(), operation, body)
        .signed(server.administrator(), "dynamodb");
  }

  private static void assertRefused(ClosedServer server, String operation, String body) {
    call(server, operation, body).expect(400, "encrypted-disks");
  }

  private static void expectStatus(ClosedServer server, String text) {
    new Call(server.endpoint(), "GET", "/_partita/status")
        .signed(server.administrator(), "partita")
        .expect(200, text);
  }

  @Test
  void everyNewRequestIsRefused() {
    try (ClosedServer server = ClosedServer.start()) {
      expectStatus(server, "\"EncryptedDisks\" : false");
      assertRefused(server, "CreateTable", TABLE.formatted(ENABLED));
      assertRefused(
          server, "CreateTable", TABLE.formatted(",\"SSESpecification\":{\"SSEType\":\"KMS\"}"));
      call(server, "CreateTable", TABLE.formatted(ENABLED.replace("true", "false")))
          .expect(200, "orders");
      assertRefused(server, "UpdateTable", "{\"TableName\":\"orders\"" + ENABLED + "}");
      assertRefused(
          server,
          "UpdateTable",
          """
          {"TableName":"orders",
           "ReplicaUpdates":[{"Create":{"RegionName":"eu-west-1","KMSMasterKeyId":"k"}}]}\
          """);
      String override =
          "\"TargetTableName\":\"copy\",\"SSESpecificationOverride\":{\"Enabled\":true}";
      assertRefused(
          server, "RestoreTableToPointInTime", "{\"SourceTableName\":\"orders\"," + override + "}");
      assertRefused(
          server,
          "RestoreTableFromBackup",
          "{\"BackupArn\":\"" + ARN + "/backup/01700000000000-0123abcd\"," + override + "}");
      assertRefused(
          server,
          "ImportTable",
          """
          {"InputFormat":"CSV","S3BucketSource":{"S3Bucket":"lake"},
           "TableCreationParameters":%s}\
          """
              .formatted(TABLE.formatted(ENABLED)));
      assertRefused(server, "ExportTableToPointInTime", EXPORT.formatted(AES256));
    }
  }

  @Test
  void storedTablesKeepWorkingAndAnExportClaimsNoEncryption() throws IOException {
    try (ClosedServer server = ClosedServer.start(settings -> settings.dataDirectory(data))) {
      server.iam("set-mode", Map.of("Mode", "open"));
      call(server, "CreateTable", TABLE.formatted(ENABLED)).expect(200, "SSEDescription");
      server.iam("set-mode", Map.of("Mode", "required"));
      call(server, "PutItem", "{\"TableName\":\"orders\",\"Item\":{\"id\":{\"S\":\"1\"}}}")
          .expect(200, "");
      call(server, "UpdateContinuousBackups", RECOVERY).expect(200, "ENABLED");
      Path lake = Files.createDirectories(data.resolve("objects/lake"));
      String started = call(server, "ExportTableToPointInTime", EXPORT.formatted("")).send().body();
      assertTrue(started.contains("ExportArn") && !started.contains("AES256"), started);
      Patience.await(
          "the export",
          () -> call(server, "ListExports", "{}").send().body().contains("COMPLETED"));
      try (Stream<Path> files = Files.walk(lake)) {
        Path summary = files.filter(file -> file.endsWith("manifest-summary.json")).findAny().get();
        assertFalse(Files.readString(summary).contains("AES256"));
      }
      call(
              server,
              "RestoreTableToPointInTime",
              """
              {"SourceTableName":"orders","TargetTableName":"copy",
               "UseLatestRestorableTime":true}\
              """)
          .expect(200, "SSEDescription");
    }
  }

  @Test
  void theOperatorCanDeclareTheDisksEncrypted() {
    try (ClosedServer server =
        ClosedServer.start(settings -> settings.set(Settings.ENCRYPTED_DISKS, true))) {
      expectStatus(server, "\"EncryptedDisks\" : true");
      call(server, "CreateTable", TABLE.formatted(ENABLED)).expect(200, "SSEDescription");
      call(server, "UpdateContinuousBackups", RECOVERY).expect(200, "ENABLED");
      call(server, "ExportTableToPointInTime", EXPORT.formatted("")).expect(200, "AES256");
      call(server, "ExportTableToPointInTime", EXPORT.formatted(AES256)).expect(200, "AES256");
    }
  }
}
