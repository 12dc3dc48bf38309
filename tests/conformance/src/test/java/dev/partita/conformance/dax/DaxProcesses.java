package dev.partita.conformance.dax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ProgramClasses;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.dax.ClusterDaxClient;
import software.amazon.dax.Configuration;

/** Starts {@code partita dax}, and creates clients and tables. */
public final class DaxProcesses {
  static final Map<String, AttributeValue> KEY = Map.of("pk", AttributeValue.fromS("k"));

  private DaxProcesses() {}

  /** Starts a cache in front of a server. */
  static ServerProcess tier(ServerProcess server, int port, String... options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(ProgramClasses.options());
    command.addAll(List.of("dev.partita.cli.PartitaCommand", "dax", "--port=" + port));
    command.add("--endpoint=" + server.address());
    command.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(command);
    isolate(builder);
    return ServerProcess.start(builder);
  }

  /** Runs Node.js with AWS's clients, and returns its output. */
  static String node(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("dax-node").redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    isolate(builder);
    builder.environment().put("NODE_NO_WARNINGS", "1");
    Process process = builder.start();
    try {
      assertTrue(process.waitFor(Patience.MAX), "did not end");
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertEquals(0, process.exitValue(), output);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }

  /** Replaces the developer's AWS settings by fake credentials. */
  static void isolate(ProcessBuilder builder) {
    CommandRun.isolate(builder);
    Map<String, String> environment = builder.environment();
    environment.put("AWS_ACCESS_KEY_ID", "key");
    environment.put("AWS_SECRET_ACCESS_KEY", "secret");
    environment.put("AWS_REGION", "us-east-1");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  /** AWS's client for Java 2.x, with timeouts for a busy machine. */
  public static DynamoDbClient client(URI url, int retries) throws IOException {
    int patience = (int) Patience.MAX.toMillis();
    return ClusterDaxClient.builder()
        .overrideConfiguration(
            Configuration.builder()
                .url(url.toString())
                .region(Region.US_EAST_1)
                .credentialsProvider(
                    StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")))
                .connectTimeoutMillis(patience)
                .endpointRefreshTimeoutMillis(patience)
                .healthCheckTimeoutMillis(patience)
                .readRetries(retries)
                .writeRetries(retries)
                .build())
        .build();
  }

  /** Creates a table with the string key pk and, optionally, the numeric sort key sk. */
  static void createTable(DynamoDbClient http, String name, boolean sorted) {
    CreateTableRequest.Builder request = CreateTableRequest.builder();
    request.tableName(name).billingMode(BillingMode.PAY_PER_REQUEST);
    int count = sorted ? 2 : 1;
    request.keySchema(
        List.of(element("pk", KeyType.HASH), element("sk", KeyType.RANGE)).subList(0, count));
    request.attributeDefinitions(
        List.of(definition("pk", ScalarAttributeType.S), definition("sk", ScalarAttributeType.N))
            .subList(0, count));
    http.createTable(request.build());
    awaitActive(http, name);
  }

  static void awaitActive(DynamoDbClient http, String name) {
    Patience.await(
        name + " is active",
        () ->
            http.describeTable(r -> r.tableName(name))
                .table()
                .tableStatusAsString()
                .equals("ACTIVE"));
  }

  private static KeySchemaElement element(String name, KeyType type) {
    return KeySchemaElement.builder().attributeName(name).keyType(type).build();
  }

  private static AttributeDefinition definition(String name, ScalarAttributeType type) {
    return AttributeDefinition.builder().attributeName(name).attributeType(type).build();
  }

  /** Writes the item with {@link #KEY} and this value of the attribute v. */
  static void put(DynamoDbClient client, String table, String value) {
    client.putItem(r ->
        r.tableName(table).item(Map.of("pk", KEY.get("pk"), "v", AttributeValue.fromS(value))));
  }

  /** The attribute v of the item with {@link #KEY}, or null. */
  static String get(DynamoDbClient client, String table) {
    AttributeValue value = client.getItem(r -> r.tableName(table).key(KEY)).item().get("v");
    return value == null ? null : value.s();
  }
}
