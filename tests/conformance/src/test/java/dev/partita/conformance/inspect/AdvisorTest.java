package dev.partita.conformance.inspect;

import static dev.partita.conformance.inspect.Application.json;
import static dev.partita.conformance.inspect.Application.key;
import static dev.partita.conformance.inspect.Application.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** For each rule, an application with the fault and one that follows the advice. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdvisorTest {
  private static final String KEYS_ONLY = "'ProjectionType':'KEYS_ONLY'";
  private static final String ALL = "'ProjectionType':'ALL'";

  private ServerProcess server;
  private RawClient client;
  private Application bad;
  private Application good;

  @BeforeAll
  void start(@TempDir Path directory) {
    server =
        ServerProcess.startPooled(directory, "--inspect", "--test-controls", "--durability=async");
    client = new RawClient(server.address());
  }

  @BeforeEach
  void name(TestInfo test) {
    String name = test.getTestMethod().orElseThrow().getName();
    bad = new Application(client, name + "Bad");
    good = new Application(client, name + "Good");
    json(client.postToAdmin("requests/clear", "{}"));
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  private static String pad(int bytes) {
    return text("pad", "x".repeat(bytes));
  }

  private void assertOnlyTheFirstGets(String rule, String words) {
    assertEquals(List.of(rule), bad.rules());
    String advice = bad.report("Advice", "Subject").toString();
    assertTrue(advice.contains(words), advice);
    assertEquals(List.of(), good.rules());
  }

  private void assertCheaper(String access, double factor) {
    assertTrue(good.units(access) > 0);
    assertTrue(
        bad.units(access) >= factor * good.units(access),
        bad.units(access) + " against " + good.units(access));
  }

  private CommandRun advise(String... words) throws Exception {
    return CommandRun.of(
        Stream.concat(Stream.of("advise", "--endpoint=" + server.address()), Stream.of(words))
            .toArray(String[]::new));
  }

  @Test
  void scan() throws Exception {
    assertEquals(1, advise("--fail-on=all").exitCode());
    IntFunction<String> item = n -> key(n, 0) + text("g", n) + pad(500);
    bad.create()
        .fill(200, item)
        .call(
            "Scan",
            "'FilterExpression':'#n = :v AND sk >"
                + " :v','ExpressionAttributeNames':{'#n':'g'},"
                + "'ExpressionAttributeValues':{':v':{'S':'7'}}");
    good.createIndexed(ALL).fill(200, item).query("g", 7, ",'IndexName':'byG'");
    good.call("Scan", "'Select':'COUNT','Limit':1");
    assertOnlyTheFirstGets("scan", "index with the partition key g and the sort key sk");
    assertCheaper("Read", 10);

    good.call(
        "Scan", "'ScanFilter':{'g':{'ComparisonOperator':'EQ','AttributeValueList':[{'S':'7'}]}}");
    CommandRun failed = advise("--fail-on=hot-key,scan");
    assertEquals(3, failed.exitCode(), failed.output());
    assertTrue(failed.output().contains("Query the index byG"), failed.output());
    assertTrue(failed.output().contains("scanBad (200 of 500 accesses by key)"), failed.output());
    CommandRun passed = advise("--fail-on=hot-key", "--json", "--rate=200");
    assertEquals(0, passed.exitCode(), passed.output());
    // 200 requests a second of 0.5 units at $0.125 a million.
    assertTrue(
        json(passed.output()).findValuesAsText("MonthlyDollars").contains("32.85"),
        passed.output());
    assertEquals(2, advise("--fail-on=scans").exitCode());
  }

  @Test
  void smallFixturesNeitherHideNorInventFaults() {
    bad.create().fill(2, n -> key(n, 0) + text("g", n));
    for (int round = 0; round < 60; round++) {
      bad.call("Scan", "'FilterExpression':'g = :v','ExpressionAttributeValues':{':v':{'S':'1'}}");
    }
    good.createIndexed(ALL)
        .fill(300, n -> key(n + "k".repeat(40), 0) + text("g", n % 20) + text("title", n));
    String keys =
        IntStream.range(0, 8)
            .mapToObj(n -> "{'S':'" + n + "k".repeat(40) + "'}")
            .collect(Collectors.joining(","));
    String select =
        "SELECT * FROM " + good.table() + " WHERE pk IN [?,?,?,?,?,?,?,?] AND title IS NOT MISSING";
    for (int round = 0; round < 20; round++) {
      json(
          client.post(
              "ExecuteStatement", "{'Statement':'" + select + "','Parameters':[" + keys + "]}"));
      good.query("g", round, ",'IndexName':'byG','ProjectionExpression':'title'");
      good.call("PutItem", "'Item':{" + key(round / 10, 0) + text("at", round) + pad(8_000) + "}");
      good.call("DeleteItem", "'Key':{" + key(round / 10, 0) + "}");
    }
    assertOnlyTheFirstGets("scan", "Read 120 items");
  }

  @Test
  void filter() {
    bad.create().fill(200, n -> key("a", n) + text("kind", n % 20) + pad(500));
    bad.call(
        "Query",
        "'KeyConditionExpression':'pk = :p','FilterExpression':'kind ="
            + " :k','ExpressionAttributeValues':{':p':{'S':'a'},':k':{'S':'3'}}");
    good.create().fill(200, n -> key("a", n % 20 + "#" + n) + text("kind", n) + pad(500));
    good.call(
        "Query",
        "'KeyConditionExpression':'pk = :p AND begins_with(sk, :k)','FilterExpression':'kind <>"
            + " :k','ExpressionAttributeValues':{':p':{'S':'a'},':k':{'S':'3#'}}");
    assertOnlyTheFirstGets("filter", "Read 200 items to return 10");
    assertCheaper("Read", 10);
  }

  @Test
  void unusedIndex() {
    for (Application application : List.of(bad.createIndexed(KEYS_ONLY), good.create())) {
      for (int n = 0; n < 100; n++) {
        application.call("PutItem", "'Item':{" + key(n, 0) + text("g", n) + "}");
      }
      assertEquals(List.of(), application.rules());
      for (int n = 0; n < 20; n++) {
        application.call("GetItem", "'Key':{" + key(n, 0) + "}");
      }
    }
    // The advice outlives the table.
    json(client.post("DeleteTable", "{'TableName':'" + bad.table() + "'}"));
    assertOnlyTheFirstGets("unused-index", "writes paid 100 units");
    assertCheaper("Write", 2);
  }

  @Test
  void projection() {
    bad.createIndexed(ALL);
    good.createIndexed("'ProjectionType':'INCLUDE','NonKeyAttributes':['title']");
    for (Application application : List.of(bad, good)) {
      application.fill(100, n -> key(n, 0) + text("g", n % 20) + text("title", n) + pad(3_000));
      for (int n = 0; n < 20; n++) {
        application.query("g", n, ",'IndexName':'byG','ProjectionExpression':'pk, title'");
      }
    }
    assertOnlyTheFirstGets("projection", "INCLUDE title.");
    assertCheaper("Read", 3);
    assertCheaper("Write", 1.4);
    bad.query("g", 1, ",'IndexName':'byG'");
    assertEquals(List.of(), bad.rules());
  }

  @Test
  void hotKey() {
    bad.create().fill(500, n -> key(n % 3 == 0 ? n : "today", n));
    good.create().fill(500, n -> key(n % 3 == 0 ? n : "today#" + n % 20, n));
    assertOnlyTheFirstGets("hot-key", "pk = 'today' got 66 % of 500");
  }

  @Test
  void fewKeys() {
    bad.createIndexed(KEYS_ONLY).fill(500, n -> key(n, 0) + text("g", n % 3));
    good.createIndexed(KEYS_ONLY).fill(500, n -> key(n, 0) + text("g", n % 3 + "#" + n % 10));
    assertOnlyTheFirstGets("hot-key", "g had only 3 values");
  }

  @Test
  void largeUpdate() {
    for (Application application : List.of(bad.create(), good.create())) {
      application.call("PutItem", "'Item':{" + key("a", "body") + pad(20_000) + "}");
      for (int n = 0; n < 10; n++) {
        application.call(
            "UpdateItem",
            "'Key':{"
                + key("a", application.equals(bad) ? "body" : "views")
                + "},'UpdateExpression':'ADD seen"
                + " :n','ExpressionAttributeValues':{':n':{'N':'1'}}");
      }
    }
    assertOnlyTheFirstGets("large-item", "20.0 write units each");
    assertCheaper("Write", 7);
  }

  @Test
  void largePut() {
    bad.create();
    good.create();
    for (int n = 0; n <= 10; n++) {
      bad.call(
          "PutItem",
          "'Item':{" + key("a", 0) + text("status", n) + text("body", "x".repeat(20_000)) + "}");
      good.call("PutItem", "'Item':{" + key("a", 0) + text("seen", n) + pad(20_000 + n) + "}");
    }
    assertOnlyTheFirstGets("large-item", "10 writes changed");
    assertOnlyTheFirstGets("large-item", "excluding indexes");
    assertOnlyTheFirstGets("large-item", "otherwise under another partition key");
  }

  @Test
  void singleTransaction() {
    String put = "{'Put':{'TableName':'%s','Item':{%s}}}";
    json(
        client.post(
            "TransactWriteItems",
            "{'TransactItems':[" + put.formatted(bad.create().table(), key(1, 0)) + "]}"));
    good.create().call("PutItem", "'Item':{" + key(1, 0) + "}");
    assertCheaper("Write", 2);
    json(
        client.post(
            "TransactWriteItems",
            "{'TransactItems':[%s,%s]}"
                .formatted(
                    put.formatted(good.table(), key(1, 0)),
                    put.formatted(good.table(), key(2, 0)))));
    assertOnlyTheFirstGets("single-transaction", "2.0 units each");
  }

  @Test
  void ignoredPage() {
    bad.create().fill(5, n -> key("a", n) + pad(300_000)).query("pk", "a", "");
    good.create().fill(5, n -> key("a", n) + pad(300_000)).query("pk", "a", ",'Limit':1");
    assertCheaper("Read", 3);
    good.query(
        "pk", "a", ",'ExclusiveStartKey':" + good.query("pk", "a", "").get("LastEvaluatedKey"));
    assertOnlyTheFirstGets("ignored-page", "LastEvaluatedKey");
    assertOnlyTheFirstGets("ignored-page", "1 response ended early");
  }

  @Test
  void unprocessed() {
    for (Application application : List.of(bad, good)) {
      String table = "{'TableName':'" + application.table() + "','Limits':'%s'}";
      application.create(
          "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}", "");
      json(client.postToAdmin("test-controls/capacity", table.formatted("enforced")));
      JsonNode left = application.batch(IntStream.range(0, 25), n -> key(n, 0) + pad(100_000));
      assertFalse(left.isEmpty());
      json(client.postToAdmin("test-controls/capacity", table.formatted("observed")));
      if (application.equals(good)) {
        json(client.post("BatchWriteItem", "{'RequestItems':" + left + "}"));
      }
      IntStream.range(0, 25).forEach(n -> application.call("GetItem", "'Key':{" + key(n, 0) + "}"));
    }
    assertOnlyTheFirstGets("unprocessed", "of which 0 were sent again");
  }

  @Test
  void capacityMode() {
    String provisioned = "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':%d}";
    Application idle = new Application(client, "idle").create(provisioned.formatted(100), "");
    bad.create();
    good.create(provisioned.formatted(5), "");
    for (int minute = 0; minute < 15; minute++) {
      for (Application application : List.of(bad, good, idle)) {
        application.call(
            "PutItem",
            "'Item':{" + key(minute, 0) + pad(application.equals(idle) ? 1 : 300_000) + "}");
      }
      json(client.postToAdmin("test-controls/shift-clock", "{'By':'1m'}"));
    }
    assertOnlyTheFirstGets("capacity-mode", "switch to provisioned");
    assertTrue(idle.report("Advice", "Subject").toString().contains("switch to on-demand"));
  }

  @Test
  void theDemoGetsAdviceOnlyForItsExpensiveWay() throws Exception {
    CommandRun demo = CommandRun.of("demo", "--endpoint=" + server.address());
    List<String> statements =
        Pattern.compile(" -c \"(.*)\"")
            .matcher(demo.output())
            .results()
            .map(match -> match.group(1))
            .toList();
    assertEquals(10, statements.size(), demo.output());
    Application shop = new Application(client, "shop");
    try (DynamoDbClient sdk = SdkClients.of(server.address())) {
      for (int round = 0; round < 10; round++) {
        statements
            .subList(0, 9)
            .forEach(text -> sdk.executeStatement(request -> request.statement(text)));
      }
      assertEquals(List.of(), shop.report("Advice", "Subject"));
      String token = null;
      do {
        String start = token;
        token =
            sdk.executeStatement(
                    request -> request.statement(statements.getLast()).nextToken(start))
                .nextToken();
      } while (token != null);
    }
    assertEquals(List.of("scan"), shop.rules());
  }
}
