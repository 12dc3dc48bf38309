package dev.partita.conformance.inspect;

import static dev.partita.conformance.inspect.Application.json;
import static dev.partita.conformance.inspect.Application.key;
import static dev.partita.conformance.inspect.Application.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** One report for tests that have their own accounts or tables, and its use in CI. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SuiteAdviceTest {
  private static final String FILTER =
      "'FilterExpression':'g = :x','ExpressionAttributeValues':{':x':{'S':'1'}}";

  private ServerProcess server;
  private RawClient client;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = ServerProcess.startPooled(directory, "--in-memory", "--inspect", "--accounts");
    client = new RawClient(server.address());
  }

  @BeforeEach
  void clear() {
    json(client.postToAdmin("requests/clear", "{'Suite':true}"));
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  private CommandRun advise(int exitCode, String... words) throws Exception {
    CommandRun run =
        CommandRun.of(
            Stream.concat(Stream.of("advise", "--endpoint=" + server.address()), Stream.of(words))
                .toArray(String[]::new));
    assertEquals(exitCode, run.exitCode(), run.output());
    return run;
  }

  private List<String> findings() {
    return json(client.getFromAdmin("advice?Suite=true"))
        .get("Advice")
        .valueStream()
        .map(each ->
            each.get("Subject").asText()
                + ": "
                + each.get("Status").asText()
                + ". "
                + each.get("Evidence").asText().split(",", -1)[0])
        .sorted()
        .toList();
  }

  @Test
  void mergesDroppedAndResetAccounts() throws Exception {
    new Application(client, "orders").create().fill(10, n -> key(n, 0) + text("g", n));
    clear();
    for (String end : List.of("drop", "reset", "")) {
      String account = json(client.postToAdmin("accounts/fork", "{}")).get("Account").asText();
      try (DynamoDbClient sdk =
          SdkClients.of(server.address(), AwsBasicCredentials.create(account, "any"))) {
        sdk.scan(scan ->
            scan.tableName("orders")
                .filterExpression("g = :x")
                .expressionAttributeValues(Map.of(":x", AttributeValue.fromS("1"))));
      }
      if (end.isEmpty()) {
        assertEquals(
            List.of("Scan orders FILTER g = ?: proven. Read 30 items to return 3"), findings());
      } else {
        json(client.postToAdmin("accounts/" + end, "{'Account':'" + account + "'}"));
        assertTrue(findings().getFirst().contains("proven"), "the default account has the data");
      }
    }
    assertTrue(advise(1, "--fail-on=all").output().contains("--suite"));
    advise(3, "--suite", "--fail-on=scan");
    clear();
    assertEquals(List.of(), findings());
    assertEquals(400, client.getFromAdmin("advice?Suite=yes").status());
  }

  @Test
  void mergesGeneratedSuffixesOfOneSchema() {
    for (String suffix : List.of("3f9a2c1b", "1767225600123", "k3x9qz")) {
      Application table = new Application(client, "users_" + suffix);
      (suffix.equals("k3x9qz") ? table.createIndexed("'ProjectionType':'ALL'") : table.create())
          .fill(4, n -> key(n, 0) + text("g", n));
      json(
          client.post(
              "ExecuteStatement",
              "{'Statement':'SELECT * FROM "
                  + table.table()
                  + " WHERE g = ?','Parameters':[{'S':'1'}]}"));
      json(client.post("DeleteTable", "{'TableName':'" + table.table() + "'}"));
    }
    assertEquals(
        List.of(
            "ExecuteStatement users_* SELECT * FROM users_* WHERE g = ?: suggestion. Read 8"
                + " items to return 2",
            "ExecuteStatement users_*~2 SELECT * FROM users_*~2 WHERE g = ?: suggestion. Read 4"
                + " items to return 1"),
        findings());
  }

  @Test
  void triesEachPatternOnItsOwnTable() {
    for (String name : List.of("a", "b")) {
      new Application(client, "own_3f9a2c1" + name)
          .create()
          .fill(4, n -> key(n, 0) + text(name, n))
          .call("Scan", FILTER.replace("g =", name + " ="));
    }
    assertEquals(
        List.of(
            "Scan own_* FILTER a = ?: proven. Read 4 items to return 1",
            "Scan own_* FILTER b = ?: proven. Read 4 items to return 1"),
        findings());
  }

  @Test
  void aBaselineFailsOnlyOnWhatIsWorse(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("advice.json");
    String baseline = "--baseline=" + file;
    Application table = new Application(client, "known").create();
    clear();
    advise(1, baseline, "--update-baseline");
    assertTrue(advise(1, baseline).output().contains("does not exist"));
    table.fill(10, n -> key(n, 0) + text("g", n)).call("Scan", FILTER);
    advise(0, baseline, "--update-baseline");
    table.query("pk", 1, "");
    assertTrue(advise(0, baseline).output().contains("accepts 1 of 1"));

    table.call("Scan", FILTER.replace("g =", "h ="));
    assertTrue(advise(3, baseline).output().contains("failed on scan"));
    advise(0, baseline, "--fail-on=hot-key");
    clear();
    table.call("PutItem", "'Item':{" + key(1, 0) + text("pad", "x".repeat(20_000)) + "}");
    table.call("Scan", FILTER);
    assertTrue(
        advise(3, baseline)
            .output()
            .contains("Scan known FILTER g = ?: 4.0 units a request, was 2.0"));

    for (String damaged :
        List.of(
            "", "<<<<<<<", "{\"Version\":2}", Files.readString(file).replace("2.0", "\"2.0\""))) {
      Files.writeString(file, damaged);
      assertTrue(advise(1, baseline).output().contains("advice.json is not"), damaged);
    }
    advise(2, "--update-baseline");
    advise(2, "--json", "--markdown");
  }

  @Test
  void namesStayTextInMarkdownAndCode() throws Exception {
    String name = "``` <img src=x> @all ${x} \\\" \\u0027 \\u202e\\n# heading";
    Application table = new Application(client, "marked").create();
    table.fill(10, n -> key(n, 0) + text(name, n));
    table.call(
        "Scan",
        FILTER.replace("g =", "#g =") + ",'ExpressionAttributeNames':{'#g':'" + name + "'}");
    String markdown = advise(0, "--markdown").output();
    String outside =
        markdown.replaceAll("(?ms)^(`{3,})\\w+\n.*?^\\1$", "").replaceAll("(`+) .*? \\1(?!`)", "");
    assertFalse(Pattern.compile("img|@all|heading|`").matcher(outside).find(), outside);
    assertEquals(7, markdown.split("<details>", -1).length - 1, markdown);
    String code = advise(0, "--code=terraform,cli,java").output();
    assertTrue(
        code.contains(
            "hash_key = \"``` <img src=x> @all $\\u007bx} \\\" ' \\u202e\\u000a# heading\""),
        code);
    assertTrue(code.contains("\\\" \\u0027 \\u202e\\n# heading"), code);
    assertTrue(code.contains("\\u202e\\012# heading"), code);
    assertFalse(code.contains("get_paginator"), code);
  }
}
