package dev.partita.conformance.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.partita.conformance.Patience;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** Restores from the ARN of a backup, and from that of an archive as partita backup sends it. */
class RestoreAccessTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TABLES = "arn:aws:dynamodb:us-east-1:000000000000:table/";
  private static final String DENIED = "AccessDeniedException";
  private static final String NOT_FOUND = "BackupNotFoundException";

  @Test
  void aRestoreIsAuthorizedOnTheRealTableAndRegionOfItsSource() throws IOException {
    try (ClosedServer server = ClosedServer.start()) {
      String backup = createBackup(server);
      String archive = archiveOf(server, backup);
      AwsCredentials local = server.user("local", policy("Allow", "*", TABLES + "*"));
      AwsCredentials barred =
          server.user(
              "barred", ClosedServer.ALL_TABLES, policy("Deny", "*", TABLES + "orders/backup/*"));
      for (String source : List.of(backup, archive)) {
        String elsewhere = source.replace("us-east-1", "eu-west-1");
        assertFails(DENIED, restore(server, local, elsewhere, "copy"));
        assertFails(DENIED, restore(server, barred, source, "copy"));
        assertFails(NOT_FOUND, restore(server, barred, elsewhere, "copy"));
        assertFails(NOT_FOUND, restore(server, barred, source.replace("orders", "mine"), "copy"));
      }
      AwsCredentials backupsOnly =
          server.user(
              "backups-only",
              ClosedServer.ALL_TABLES,
              policy("Deny", "RestoreTableToPointInTime", TABLES + "orders"));
      assertFails(DENIED, restore(server, backupsOnly, archive, "copy"));
      succeeded(restore(server, backupsOnly, backup, "from-backup"));
      succeeded(restore(server, local, archive, "from-archive"));
    }
  }

  @Test
  void anArnNamesTheSameSourceWithoutAuthorization() throws IOException {
    try (ClosedServer server = ClosedServer.start()) {
      String backup = createBackup(server);
      String archive = archiveOf(server, backup);
      AwsCredentials root = server.administrator();
      for (String mode : List.of("required", "open")) {
        server.iam("set-mode", Map.of("Mode", mode));
        for (String source : List.of(backup, archive)) {
          assertFails(NOT_FOUND, restore(server, root, source.replace("orders", "mine"), "copy"));
          assertFails(
              "Invalid Backup ARN",
              restore(server, root, source.replace("dynamodb", "s3"), "copy"));
        }
      }
      succeeded(restore(server, root, archive.replace("us-east-1", "eu-west-1"), "copy"));
    }
  }

  private static String createBackup(ClosedServer server) throws IOException {
    AwsCredentials root = server.administrator();
    String table =
        """
        {"TableName":"orders","BillingMode":"PAY_PER_REQUEST",
         "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"}],
         "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"}]}
        """;
    succeeded(server.call(root, "CreateTable", table));
    Patience.await(
        "the table",
        () ->
            server
                .call(root, "DescribeTable", "{\"TableName\":\"orders\"}")
                .body()
                .contains("\"TableStatus\":\"ACTIVE\""));
    HttpResponse<String> created =
        server.call(root, "CreateBackup", "{\"TableName\":\"orders\",\"BackupName\":\"daily\"}");
    succeeded(created);
    return JSON.readTree(created.body()).at("/BackupDetails/BackupArn").asText();
  }

  /** Waits until the object store has the backup. */
  private static String archiveOf(ClosedServer server, String backup) throws IOException {
    String path = "/_partita/backup/plan?Id=" + backup.substring(backup.lastIndexOf('/') + 1);
    Patience.await("the backup", () -> get(server, path).statusCode() == 200);
    return JSON.readTree(get(server, path).body()).at("/Steps/0/Arn").asText();
  }

  private static HttpResponse<String> get(ClosedServer server, String path) {
    return new Call(server.endpoint(), "GET", path)
        .signed(server.administrator(), "partita")
        .send();
  }

  private static String policy(String effect, String action, String resource) {
    return "{\"Statement\":{\"Effect\":\"%s\",\"Action\":\"dynamodb:%s\",\"Resource\":\"%s\"}}"
        .formatted(effect, action, resource);
  }

  private static HttpResponse<String> restore(
      ClosedServer server, AwsCredentials key, String source, String target) {
    String json = "{\"BackupArn\":\"%s\",\"TargetTableName\":\"%s\"}".formatted(source, target);
    return server.call(key, "RestoreTableFromBackup", json);
  }

  private static void succeeded(HttpResponse<String> response) {
    assertEquals(200, response.statusCode(), response.body());
  }

  private static void assertFails(String error, HttpResponse<String> response) {
    assertTrue(response.body().contains(error), response.body());
  }
}
