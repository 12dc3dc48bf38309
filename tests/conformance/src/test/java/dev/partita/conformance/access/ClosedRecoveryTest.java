package dev.partita.conformance.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.access.identity.AuthMode;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.regions.TestRegions;
import dev.partita.server.BackupSettings;
import dev.partita.server.access.AccessSettings;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** Disaster recovery of a database with access control: what protects the tables returns. */
@Tag("slow")
class ClosedRecoveryTest {
  private static final String TABLES = "arn:aws:dynamodb:us-east-1:000000000000:table/";
  private static final String ORDERS =
      """
      {'TableName':'orders','BillingMode':'PROVISIONED',
       'ProvisionedThroughput':{'ReadCapacityUnits':5,'WriteCapacityUnits':5},
       'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'},
                               {'AttributeName':'g','AttributeType':'S'}],
       'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],
       'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'},
       'WarmThroughput':{'ReadUnitsPerSecond':13000,'WriteUnitsPerSecond':5000},
       'GlobalSecondaryIndexes':[{'IndexName':'by-g','Projection':{'ProjectionType':'ALL'},
         'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],
         'ProvisionedThroughput':{'ReadCapacityUnits':5,'WriteCapacityUnits':5},
         'WarmThroughput':{'ReadUnitsPerSecond':14000,'WriteUnitsPerSecond':5000}}]}
      """;

  @TempDir Path objects;
  @TempDir Path keys;

  private ClosedServer start(AuthMode mode, String keyFile) {
    return ClosedServer.start(builder ->
        builder
            .access(new AccessSettings(mode, keys.resolve(keyFile)))
            .backup(new BackupSettings(objects.toString(), "archive", "", 1 << 30)));
  }

  static String backup(ClosedServer server, int exitCode, String words) throws Exception {
    String line = "backup " + words + " --endpoint " + server.endpoint();
    if (!server.node().access().isOpen()) {
      line += " --credentials " + server.node().access().credentialsFile();
    }
    CommandRun run = CommandRun.of(line.split(" ", -1));
    assertEquals(exitCode, run.exitCode(), run.output());
    return run.output();
  }

  static void assertContains(String expected, String output) {
    assertTrue(output.contains(expected), output);
  }

  /** As the administrator; the JSON has single quotes. */
  static JsonNode call(ClosedServer server, String operation, String json) {
    HttpResponse<String> response =
        server.call(server.administrator(), operation, json.replace('\'', '"'));
    assertEquals(200, response.statusCode(), response.body());
    return TestRegions.parse(response.body());
  }

  private static JsonNode describe(ClosedServer server, String table) {
    return call(server, "DescribeTable", "{'TableName':'" + table + "'}").path("Table");
  }

  static void deny(ClosedServer server, String action, String arn, String resource) {
    String policy =
        "{'Statement':{'Effect':'Deny','Principal':'*','Action':'dynamodb:%s','Resource':'%s'}}"
            .formatted(action, resource)
            .replace("'", "\\'");
    call(server, "PutResourcePolicy", "{'ResourceArn':'%s','Policy':'%s'}".formatted(arn, policy));
  }

  static void createOrders(ClosedServer server) {
    call(server, "CreateTable", ORDERS);
    Patience.await(
        "the table",
        () -> describe(server, "orders").path("TableStatus").asText().equals("ACTIVE"));
    call(server, "PutItem", "{'TableName':'orders','Item':{'pk':{'S':'a'}}}");
  }

  private static void assertProtected(ClosedServer server, AwsCredentials user, String table) {
    String key = "{\"TableName\":\"" + table + "\",\"Key\":{\"pk\":{\"S\":\"a\"}}}";
    assertContains("\"Item\"", server.call(user, "GetItem", key).body());
    assertContains("AccessDeniedException", server.call(user, "DeleteItem", key).body());
    String stream = "{\"StreamArn\":" + describe(server, table).get("LatestStreamArn") + "}";
    assertContains("AccessDeniedException", server.call(user, "DescribeStream", stream).body());
  }

  @Test
  void resourcePoliciesAndSettingsReturn() throws Exception {
    String arn;
    try (ClosedServer lost = start(AuthMode.REQUIRED, "old")) {
      createOrders(lost);
      String stream = describe(lost, "orders").path("LatestStreamArn").asText();
      call(
          lost, "TagResource", "{'ResourceArn':'" + stream + "','Tags':[{'Key':'k','Value':'v'}]}");
      deny(lost, "DescribeStream", stream, stream);
      deny(lost, "DeleteItem", TABLES + "orders", TABLES + "orders");
      call(
          lost,
          "UpdateContributorInsights",
          "{'TableName':'orders','IndexName':'by-g','ContributorInsightsAction':'ENABLE'}");
      arn = backup(lost, 0, "create orders").lines().toList().getLast();
    }
    try (ClosedServer rebuilt = start(AuthMode.REQUIRED, "new")) {
      backup(rebuilt, 0, "restore --all");
      backup(rebuilt, 0, "restore --to copy " + arn);
      AwsCredentials user = rebuilt.user("shop", ClosedServer.ALL_TABLES);
      assertProtected(rebuilt, user, "orders");
      assertProtected(rebuilt, user, "copy");
      JsonNode table = describe(rebuilt, "orders");
      assertEquals(13000, table.at("/WarmThroughput/ReadUnitsPerSecond").asInt());
      assertEquals(
          14000, table.at("/GlobalSecondaryIndexes/0/WarmThroughput/ReadUnitsPerSecond").asInt());
      assertEquals(
          "ENABLED",
          call(rebuilt, "DescribeContributorInsights", "{'TableName':'orders','IndexName':'by-g'}")
              .path("ContributorInsightsStatus")
              .asText());
      String stream = "{'ResourceArn':" + table.get("LatestStreamArn") + "}";
      assertEquals("v", call(rebuilt, "ListTagsOfResource", stream).at("/Tags/0/Value").asText());
    }
  }
}
