package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.cli.InProcessServer;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/**
 * A killed server with two regions and access control: a user with a policy, a resource policy, and
 * a global table whose paused link holds a put, and a put that must lose to a tombstone.
 */
record RegionsFixture(int format) {
  static final int FIRST_FORMAT = 5;

  private static final Map<String, String> SETTINGS =
      Map.of("PARTITA_REGIONS", "us-east-1,eu-west-1");
  private static final String TABLE = "stock";
  private static final String ALLOW =
      "{\\'Statement\\':{\\'Effect\\':\\'Allow\\',\\'Action\\':\\'dynamodb:*\\',"
          + "\\'Resource\\':\\'*\\'}}";
  private static final String DENY =
      "{\\'Statement\\':{\\'Effect\\':\\'Deny\\',\\'Principal\\':\\'*\\',"
          + "\\'Action\\':\\'dynamodb:GetItem\\',\\'Resource\\':\\'*\\'}}";

  Path archive() {
    return Fixture.directory(format).resolve("killed-closed-regions.zip");
  }

  void generate(Program program, Path root) throws IOException {
    JsonNode key;
    try (ServerProcess server = start(program, Files.createDirectory(root));
        HttpClient http = HttpClient.newHttpClient()) {
      JsonClient admin = new JsonClient(http, server.address());
      admin.post("iam/create-user", "{'UserName':'shop'}");
      admin.post("iam/put-policy", "{'PolicyName':'all','Document':'" + ALLOW + "'}");
      admin.post("iam/attach-policy", "{'PolicyName':'all','UserName':'shop'}");
      key = admin.post("iam/create-key", "{'UserName':'shop'}");
      // An open server refuses the Deny of the resource policy.
      admin.post("iam/set-mode", "{'Mode':'warn'}");
      try (DynamoDbClient us = client(server.address(), Region.US_EAST_1, key);
          DynamoDbClient eu = client(server.address(), Region.EU_WEST_1, key)) {
        write(admin, us, eu);
      }
      admin.post("iam/set-mode", "{'Mode':'required'}");
    }
    Fixture.save(archive(), Fixture.files(root), Instant.now(), key);
  }

  private static void write(JsonClient admin, DynamoDbClient us, DynamoDbClient eu) {
    admin.call(
        "CreateTable",
        "{'TableName':'stock','BillingMode':'PAY_PER_REQUEST','ResourcePolicy':'"
            + DENY
            + "','KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],"
            + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}]}");
    Patience.await("the table is active", () -> isActive(us));
    put(us, "copied");
    admin.call(
        "UpdateTable",
        "{'TableName':'stock','ReplicaUpdates':[{'Create':{'RegionName':'eu-west-1'}}]}");
    Patience.await("the replica is active", () -> isActive(eu) && isActive(us));
    put(eu, "deleted");
    awaitItems(us, "copied", "deleted");
    admin.post(
        "test-controls/link",
        "{'From':'us-east-1','To':'eu-west-1','State':'paused','BothWays':true}");
    put(us, "deleted");
    put(us, "undelivered");
    eu.deleteItem(delete -> delete.tableName(TABLE).key(item("deleted")));
    awaitItems(eu, "copied");
    awaitItems(us, "copied", "deleted", "undelivered");
  }

  void check(Path root) throws IOException {
    Fixture.Extracted extracted = Fixture.extract(archive(), root);
    // The server's clock is set back; the SDK corrects its own after the first refusal.
    try (InProcessServer server =
            new InProcessServer(
                Duration.between(Instant.now(), extracted.time()),
                SETTINGS,
                Program.serverArguments(root.resolve("node0")));
        HttpClient http = HttpClient.newHttpClient();
        DynamoDbClient us = client(server.awaitAddress(), Region.US_EAST_1, extracted.dump());
        DynamoDbClient eu = client(server.awaitAddress(), Region.EU_WEST_1, extracted.dump())) {
      JsonClient stranger = new JsonClient(http, server.awaitAddress());
      assertEquals(403, stranger.send("GET", "/_partita/status", "").statusCode());
      awaitItems(eu, "copied", "undelivered");
      awaitItems(us, "copied", "undelivered");
      put(eu, "new");
      awaitItems(us, "copied", "new", "undelivered");
      DynamoDbException denied =
          assertThrows(
              DynamoDbException.class,
              () -> us.getItem(get -> get.tableName(TABLE).key(item("new"))));
      assertTrue(denied.getMessage().contains("resource-based policy"), denied.getMessage());
    }
  }

  private static ServerProcess start(Program program, Path root) {
    ProcessBuilder command = program.server(root.resolve("node0"));
    command.environment().putAll(SETTINGS);
    return ServerProcess.start(command);
  }

  private static DynamoDbClient client(URI address, Region region, JsonNode key) {
    AwsBasicCredentials credentials =
        AwsBasicCredentials.create(
            key.required("AccessKeyId").asText(), key.required("SecretAccessKey").asText());
    return DynamoDbClient.builder()
        .endpointOverride(address)
        .region(region)
        .credentialsProvider(StaticCredentialsProvider.create(credentials))
        .httpClientBuilder(Apache5HttpClient.builder().socketTimeout(Patience.MAX))
        .build();
  }

  private static boolean isActive(DynamoDbClient client) {
    try {
      return client.describeTable(d -> d.tableName(TABLE)).table().tableStatus()
          == TableStatus.ACTIVE;
    } catch (ResourceNotFoundException notYet) {
      return false;
    }
  }

  private static Map<String, AttributeValue> item(String id) {
    return Map.of("id", AttributeValue.fromS(id));
  }

  private static void put(DynamoDbClient client, String id) {
    client.putItem(put -> put.tableName(TABLE).item(item(id)));
  }

  private static void awaitItems(DynamoDbClient client, String... ids) {
    Patience.await(
        "the items are " + List.of(ids),
        () ->
            client.scan(scan -> scan.tableName(TABLE).consistentRead(true)).items().stream()
                .map(item -> item.get("id").s())
                .sorted()
                .toList()
                .equals(List.of(ids)));
  }
}
