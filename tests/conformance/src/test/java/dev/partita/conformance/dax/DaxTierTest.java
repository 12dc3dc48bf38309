package dev.partita.conformance.dax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.amazon.dax.client.dynamodbv2.AmazonDaxClientBuilder;
import com.amazonaws.auth.AWSStaticCredentialsProvider;
import com.amazonaws.auth.BasicAWSCredentials;
import com.amazonaws.services.dynamodbv2.AmazonDynamoDB;
import com.amazonaws.services.dynamodbv2.model.AttributeValue;
import com.amazonaws.services.dynamodbv2.model.ConditionalCheckFailedException;
import com.amazonaws.services.dynamodbv2.model.DeleteItemRequest;
import com.amazonaws.services.dynamodbv2.model.DeleteRequest;
import com.amazonaws.services.dynamodbv2.model.Get;
import com.amazonaws.services.dynamodbv2.model.GetItemRequest;
import com.amazonaws.services.dynamodbv2.model.KeysAndAttributes;
import com.amazonaws.services.dynamodbv2.model.Put;
import com.amazonaws.services.dynamodbv2.model.PutItemRequest;
import com.amazonaws.services.dynamodbv2.model.PutRequest;
import com.amazonaws.services.dynamodbv2.model.QueryRequest;
import com.amazonaws.services.dynamodbv2.model.QueryResult;
import com.amazonaws.services.dynamodbv2.model.ResourceNotFoundException;
import com.amazonaws.services.dynamodbv2.model.ScanRequest;
import com.amazonaws.services.dynamodbv2.model.TransactGetItem;
import com.amazonaws.services.dynamodbv2.model.TransactGetItemsRequest;
import com.amazonaws.services.dynamodbv2.model.TransactWriteItem;
import com.amazonaws.services.dynamodbv2.model.TransactWriteItemsRequest;
import com.amazonaws.services.dynamodbv2.model.TransactionCanceledException;
import com.amazonaws.services.dynamodbv2.model.UpdateItemRequest;
import com.amazonaws.services.dynamodbv2.model.WriteRequest;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.FreePorts;
import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** {@code partita dax} in front of a server, with each of AWS's clients. */
class DaxTierTest {
  @TempDir private static Path directory;
  private static ServerProcess server;
  private static ServerProcess tier;
  private static DynamoDbClient http;

  @BeforeAll
  static void start() {
    server = ServerProcess.startPooled(directory.resolve("data"), "--in-memory");
    tier = DaxProcesses.tier(server, 0);
    http = SdkClients.of(server.address());
  }

  @AfterAll
  static void stop() {
    Stream.of(tier, server).filter(Objects::nonNull).forEach(ServerProcess::close);
    http.close();
  }

  @Test
  void aWriteAroundTheCacheStaysInvisibleUntilTheTableIsRecreated() throws IOException {
    DaxProcesses.createTable(http, "stale", false);
    try (DynamoDbClient dax = DaxProcesses.client(tier.address(), 0)) {
      String large = "x".repeat(409_000);
      DaxProcesses.put(dax, "stale", large);
      DaxProcesses.put(http, "stale", "around");
      assertEquals(large, DaxProcesses.get(dax, "stale"));
      http.deleteTable(r -> r.tableName("stale"));
      Patience.await("deleted", () -> !http.listTables().tableNames().contains("stale"));
      DaxProcesses.createTable(http, "stale", false);
      Patience.await("an empty cache", () -> DaxProcesses.get(dax, "stale") == null);
    }
  }

  @Test
  @Tag("slow")
  void aClientKeepsWorkingOverTlsThroughARestart() throws Exception {
    DaxProcesses.createTable(http, "restart", false);
    int port = FreePorts.first(1);
    try (TrustedCertificate tls = new TrustedCertificate(directory)) {
      String[] options = {
        "--data=" + directory.resolve("lists"),
        "--certificate=" + tls.certificate,
        "--key=" + tls.key
      };
      try (ServerProcess first = DaxProcesses.tier(server, port, options);
          DynamoDbClient dax = DaxProcesses.client(first.address(), 10)) {
        assertEquals("daxs", first.address().getScheme());
        DaxProcesses.put(dax, "restart", "before");
        first.kill();
        try (ServerProcess second = DaxProcesses.tier(server, port, options)) {
          DaxProcesses.put(dax, "restart", "after");
          assertEquals("after", DaxProcesses.get(http, "restart"));
          assertEquals("after", DaxProcesses.get(dax, "restart"));
          assertEquals(0, second.terminate());
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void aReplacedCertificateEndsItsConnections() throws Exception {
    DaxProcesses.createTable(http, "replaced", false);
    TrustedCertificate other =
        new TrustedCertificate(Files.createDirectory(directory.resolve("o")));
    other.close();
    try (TrustedCertificate tls = new TrustedCertificate(directory);
        ServerProcess secure =
            DaxProcesses.tier(
                server,
                FreePorts.first(1),
                "--data=" + directory.resolve("lists"),
                "--certificate=" + tls.certificate,
                "--key=" + tls.key);
        DynamoDbClient dax = DaxProcesses.client(secure.address(), 2)) {
      DaxProcesses.put(dax, "replaced", "before");

      // A renewal, as far as the server can tell.
      Files.writeString(tls.certificate, "\n", StandardOpenOption.APPEND);
      int[] putsAfterReload = {0};
      Patience.await(
          "puts across the renewal",
          () -> {
            DaxProcesses.put(dax, "replaced", "renewed");
            long loads = secure.output().stream().filter(l -> l.contains("Loaded the TLS")).count();
            return loads > 1 && ++putsAfterReload[0] > 10;
          });

      Files.write(tls.key, Files.readAllBytes(other.key));
      Files.write(tls.certificate, Files.readAllBytes(other.certificate));
      Patience.await(
          "no connection of the trusted certificate is left",
          () -> {
            try {
              DaxProcesses.put(dax, "replaced", "after");
              return false;
            } catch (RuntimeException untrusted) {
              return true;
            }
          });
    }
  }

  private static Map<String, AttributeValue> key(int sort) {
    return Map.of("pk", new AttributeValue("p"), "sk", new AttributeValue().withN("" + sort));
  }

  private static Map<String, AttributeValue> item(int sort, String value) {
    Map<String, AttributeValue> item = new HashMap<>(key(sort));
    item.put("v", new AttributeValue(value));
    return item;
  }

  @Test
  void theClientForJava1RunsEveryOperation() {
    DaxProcesses.createTable(http, "java1", true);
    AmazonDynamoDB dax =
        AmazonDaxClientBuilder.standard()
            .withRegion("us-east-1")
            .withCredentials(
                new AWSStaticCredentialsProvider(new BasicAWSCredentials("key", "secret")))
            .withEndpointConfiguration(tier.address().toString())
            .build();
    try {
      singleItems(dax);
      batchesAndPages(dax);
      transactions(dax);
    } finally {
      dax.shutdown();
    }
  }

  private static void singleItems(AmazonDynamoDB dax) {
    dax.putItem("java1", item(10, "put"));
    assertEquals(item(10, "put"), dax.getItem("java1", key(10)).getItem());
    UpdateItemRequest update =
        new UpdateItemRequest()
            .withTableName("java1")
            .withKey(key(10))
            .withUpdateExpression("SET v = :v")
            .withExpressionAttributeValues(Map.of(":v", new AttributeValue("updated")))
            .withReturnValues("UPDATED_OLD");
    assertEquals(Map.of("v", new AttributeValue("put")), dax.updateItem(update).getAttributes());
    GetItemRequest projected = new GetItemRequest("java1", key(10)).withProjectionExpression("v");
    assertEquals(Map.of("v", new AttributeValue("updated")), dax.getItem(projected).getItem());
    PutItemRequest guarded =
        new PutItemRequest("java1", key(10)).withConditionExpression("attribute_not_exists(v)");
    assertThrows(ConditionalCheckFailedException.class, () -> dax.putItem(guarded));
    assertThrows(ResourceNotFoundException.class, () -> dax.getItem("missing", key(10)));
    DeleteItemRequest delete = new DeleteItemRequest("java1", key(10), "ALL_OLD");
    assertEquals(item(10, "updated"), dax.deleteItem(delete).getAttributes());
    assertNull(dax.getItem("java1", key(10)).getItem());
  }

  private static void batchesAndPages(AmazonDynamoDB dax) {
    dax.batchWriteItem(
        Map.of(
            "java1",
            List.of(
                new WriteRequest(new PutRequest(item(1, "a"))),
                new WriteRequest(new PutRequest(item(2, "b"))),
                new WriteRequest(new DeleteRequest(key(3))))));
    KeysAndAttributes keys = new KeysAndAttributes().withKeys(List.of(key(1), key(4)));
    assertEquals(
        Map.of("java1", List.of(item(1, "a"))),
        dax.batchGetItem(Map.of("java1", keys)).getResponses());
    QueryRequest query =
        new QueryRequest("java1")
            .withKeyConditionExpression("pk = :p")
            .withExpressionAttributeValues(Map.of(":p", new AttributeValue("p")))
            .withLimit(1);
    QueryResult first = dax.query(query);
    assertEquals(List.of(item(1, "a")), first.getItems());
    query.setExclusiveStartKey(first.getLastEvaluatedKey());
    assertEquals(List.of(item(2, "b")), dax.query(query).getItems());
    assertEquals(2, dax.scan(new ScanRequest("java1")).getCount());
  }

  private static void transactions(AmazonDynamoDB dax) {
    Put put =
        new Put()
            .withTableName("java1")
            .withItem(item(5, "t"))
            .withConditionExpression("attribute_not_exists(v)")
            .withReturnValuesOnConditionCheckFailure("ALL_OLD");
    Put other = new Put().withTableName("java1").withItem(item(6, "t"));
    List<TransactWriteItem> actions =
        List.of(new TransactWriteItem().withPut(put), new TransactWriteItem().withPut(other));
    Supplier<TransactWriteItemsRequest> write =
        () -> new TransactWriteItemsRequest().withTransactItems(actions);
    dax.transactWriteItems(write.get());
    TransactionCanceledException canceled =
        assertThrows(TransactionCanceledException.class, () -> dax.transactWriteItems(write.get()));
    assertEquals(item(5, "t"), canceled.getCancellationReasons().getFirst().getItem());
    TransactGetItem get =
        new TransactGetItem().withGet(new Get().withTableName("java1").withKey(key(5)));
    TransactGetItemsRequest read = new TransactGetItemsRequest().withTransactItems(get);
    assertEquals(item(5, "t"), dax.transactGetItems(read).getResponses().getFirst().getItem());
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"v3", "v2"})
  void theClientsForJavaScriptRunEveryOperation(String version) throws Exception {
    assumeTrue(LoopbackServer.find("dax-node").isPresent(), "dax-node is not on the PATH");
    DaxProcesses.createTable(http, "js-" + version, true);
    String script = "src/test/resources/dax/operations.js";
    assertEquals("passed", DaxProcesses.node(script, version, tier.address().toString()).strip());
  }

  @Tag("slow")
  @Test
  void theStaleReadExampleOfTheManualWorks() throws Exception {
    assumeTrue(LoopbackServer.find("dax-node").isPresent(), "dax-node is not on the PATH");
    String script =
        Files.readString(Path.of("../../docs/use/dax.md"))
            .replaceFirst("(?s).*<<'EOF'\n(.*)\nEOF\n.*", "$1")
            .replace("http://127.0.0.1:8000", server.address().toString())
            .replace("dax://127.0.0.1:8111", tier.address().toString());
    assertEquals("cached 3, stored 4", DaxProcesses.node("-e", script).strip());
  }

  @Test
  @Tag("slow")
  void benchSendsEveryKindOfRequest() throws Exception {
    String command =
        "bench --operation get=1,put=1,query=1,update=1,transact=1 --keys 40 --connections 1"
            + " --warm-up 0 --duration 1 --timeout 60 --max-error-ratio 0";
    String endpoints = " --endpoint " + tier.address() + " --setup-endpoint " + server.address();
    Map<String, String> keys =
        Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "secret");
    CommandRun run = CommandRun.of(keys, "", (command + endpoints).split(" ", -1));
    assertEquals(0, run.exitCode(), run.output());
    assertTrue(run.output().contains("endpoint    " + tier.address()), run.output());
  }
}
