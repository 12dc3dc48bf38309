package dev.partita.conformance.account;

import static dev.partita.conformance.account.AccountServer.DEFAULT;
import static dev.partita.conformance.account.AccountServer.STREAMS;
import static dev.partita.conformance.account.AccountServer.item;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.account.AccountServer.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the test packages need of an account: an endpoint, saved states, and clear errors. */
class WorkerAccountTest {
  private static final String ORDERS = "Orders";
  private static final String NAMED = "'TableName': 'Orders'";
  private static final String NOT_FOUND = "Requested resource not found";
  private static final String REMOVED = " (Partita: a reset of the account removed table Orders;";

  @TempDir static Path directory;
  private static AccountServer server;

  @BeforeAll
  static void start() {
    server = new AccountServer(directory, Map.of(), "--memory=256M", "--replication-groups=2");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static List<String> signed(String key, String region) {
    return List.of(
        "Authorization",
        "AWS4-HMAC-SHA256 Credential=%s/20260101/%s/dynamodb/aws4_request, Signature=0"
            .formatted(key, region),
        "X-Amz-Security-Token",
        "token");
  }

  private static void assertRefused(String message, Response response) {
    assertEquals(400, response.status(), response.text());
    assertTrue(response.text().contains(message), response.text());
  }

  private static Response restore(String account, String from) {
    return server.post("any", "accounts/reset?Account=" + account + "&From=" + from);
  }

  @Test
  void theEndpointOfAnAccountAcceptsAnyKeyAndRegion() {
    String worker = server.fork(DEFAULT);
    String other = server.fork(DEFAULT);
    server.createTable(worker, ORDERS);
    String path = "/account/" + worker;
    Map<String, List<String>> callers =
        Map.of(
            "dummy", signed("dummy", "eu-west-1"),
            "other", signed(other, "localhost"),
            "unsigned", List.of());
    callers.forEach((name, headers) -> {
      String region = name.equals("dummy") ? "eu-west-1" : "us-east-1";
      String arn = "arn:aws:dynamodb:" + region + ":" + worker + ":table/Orders";
      String put = "'TableName': '%s', 'Item': %s".formatted(arn, item(name, "x"));
      server.sendTo(path, headers, "PutItem", put).ok();
      JsonTree table = server.sendTo(path + "/", headers, "DescribeTable", NAMED).ok().get("Table");
      assertEquals(arn.replace("eu-west-1", "us-east-1"), table.get("TableArn").text());
      String stream = "'StreamArn': '" + table.get("LatestStreamArn").text() + "'";
      server.sendTo(path, headers, STREAMS + "DescribeStream", stream).ok();
    });
    assertEquals(List.of("dummy", "other", "unsigned"), server.ids(worker, ORDERS));
    assertRefused(NOT_FOUND, server.send(other, "Scan", NAMED));

    String foreign = "'TableName': 'arn:aws:dynamodb:us-east-1:" + worker + ":table/Orders'";
    assertRefused(
        "AccessDenied",
        server.sendTo("/account/" + other, signed(worker, "us-east-1"), "Scan", foreign));
  }

  @Test
  void aWrongEndpointReachesNoAccount() {
    String dropped = server.fork(DEFAULT);
    server.drop(dropped);
    assertRefused(
        "it was dropped", server.sendTo("/account/" + dropped, List.of(), "ListTables", ""));
    for (String path : List.of("/account/", "/account/123", "/account/" + DEFAULT + "0/")) {
      assertRefused("twelve digits", server.sendTo(path, List.of(), "ListTables", ""));
    }
  }

  @Test
  void adminRoutesAndCommandsWorkAtTheEndpoint() throws IOException, InterruptedException {
    String worker = server.fork(DEFAULT);
    server.createTable(worker, ORDERS);
    String path = "/account/" + worker;
    String fail = "/_partita/test-controls/fail?TableName=Orders&Error=throttle";
    server.sendTo(path + fail, List.of("X-Partita-Admin", "true"), "Unused", "").ok();
    assertRefused("Throttling", server.send(worker, "Scan", NAMED));
    Map<String, String> environment =
        Map.of(
            "AWS_ENDPOINT_URL_DYNAMODB",
            server.process.address().resolve(path).toString(),
            "AWS_ACCESS_KEY_ID",
            worker,
            "AWS_SECRET_ACCESS_KEY",
            "any");
    CommandRun run = CommandRun.of(environment, "", "sql", "-c", "SELECT * FROM Orders");
    assertEquals(0, run.exitCode(), run.output());
  }

  @Test
  void aResetCopiesASavedStateAndKeepsTheOrigin() {
    String worker = server.fork(DEFAULT);
    server.createTable(worker, ORDERS);
    server.put(worker, ORDERS, "saved", "x").ok();
    JsonTree before = server.describe(worker, ORDERS);
    String saved = server.fork(worker);
    server.put(worker, ORDERS, "lost", "x").ok();
    restore(worker, saved).ok();
    server.put(worker, ORDERS, "later", "x").ok();
    assertEquals(List.of("saved"), server.ids(saved, ORDERS));
    server.drop(saved);

    assertEquals(404, restore(worker, saved).status());
    assertEquals(List.of("later", "saved"), server.ids(worker, ORDERS));
    for (String member : List.of("TableArn", "LatestStreamArn")) {
      assertEquals(before.get(member).text(), server.describe(worker, ORDERS).get(member).text());
    }
    assertEquals(List.of("later", "saved"), changes(worker, before.get("LatestStreamArn").text()));
    server.reset(worker);
    assertEquals(List.of(), server.call(worker, "ListTables", "").get("TableNames").elements());
  }

  private static List<String> changes(String key, String arn) {
    String from = "'StreamArn': '%s', 'ShardId': '%s', 'ShardIteratorType': 'TRIM_HORIZON'";
    return server
        .call(key, STREAMS + "DescribeStream", "'StreamArn': '%s'", arn)
        .get("StreamDescription")
        .get("Shards")
        .elements()
        .stream()
        .map(shard ->
            server.call(key, STREAMS + "GetShardIterator", from, arn, shard.get("ShardId").text()))
        .map(found -> found.get("ShardIterator").text())
        .map(
            iterator -> server.call(key, STREAMS + "GetRecords", "'ShardIterator': '%s'", iterator))
        .flatMap(page -> page.get("Records").elements().stream())
        .map(change -> change.get("dynamodb").get("Keys").get("id").get("S").text())
        .sorted()
        .toList();
  }

  @Test
  void onlyATableThatAResetRemovedIsReportedSo() {
    String worker = server.fork(DEFAULT);
    server.createTable(worker, ORDERS);
    server.reset(worker);
    server.reset(worker);
    String key = "{'id': {'S': 'a'}}";
    Map.of(
            "Scan",
            NAMED,
            "BatchGetItem",
            "'RequestItems': {'Orders': {'Keys': [" + key + "]}}",
            "TransactGetItems",
            "'TransactItems': [{'Get': {" + NAMED + ", 'Key': " + key + "}}]",
            "ExecuteStatement",
            "'Statement': 'SELECT * FROM Orders'")
        .forEach((operation, members) ->
            assertRefused(NOT_FOUND + REMOVED, server.send(worker, operation, members)));
    assertRefused(
        NOT_FOUND + ": Table: Orders not found" + REMOVED,
        server.send(worker, "DescribeTable", NAMED));
    assertRefused(NOT_FOUND + "\"", server.send(worker, "Scan", "'TableName': 'Other'"));
    assertRefused(NOT_FOUND + "\"", server.send(DEFAULT, "Scan", NAMED));

    server.createTable(worker, ORDERS);
    server.call(worker, "DeleteTable", NAMED);
    Patience.await(
        "the deletion", () -> server.send(worker, "DescribeTable", NAMED).status() == 400);
    server.reset(worker);
    assertFalse(server.send(worker, "Scan", NAMED).text().contains(REMOVED));
  }
}
