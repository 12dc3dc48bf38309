package dev.partita.conformance.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.JvmPool;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** PartiQL, generated code, the history of heat and the test controls, in one browser. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueryScreensTest {
  private Chromium browser;
  private Page page;
  private ServerProcess server;
  private RawClient client;
  private StatementScreens statements;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server =
        ServerProcess.launchPooled(
            JvmPool.SINGLE_SERVERS,
            directory.resolve("data"),
            Map.of(),
            "--in-memory",
            "--test-controls",
            "--partition-limit=10",
            "--vector-graph-min=1");
    browser = new Chromium(directory.resolve("profile"));
    page = new Page(browser, directory.resolve("downloads"));
    assertTrue(server.awaitReady(), () -> server.output().toString());
    client = new RawClient(server.address());
    statements = new StatementScreens(page.open(server.address()), browser, client);
  }

  @AfterEach
  void noScriptFailed() {
    page.leave();
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable started : new AutoCloseable[] {browser, client, server}) {
      if (started != null) {
        started.close();
      }
    }
  }

  private void create(String table) {
    page.call(
        "CreateTable",
        """
        {'TableName':'%s','BillingMode':'PAY_PER_REQUEST',
         'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
         'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}]}
        """
            .formatted(table));
  }

  @Test
  void filtersByTheColumnsTypeAndEditsTheResultOfAStatement() {
    create("Balances");
    page.go("/tables/Balances").see("This table is empty").inspect("empty-table");
    page.click("Upload items").see("Cancel").submit("Cancel");
    page.call(
        "UpdateTimeToLive",
        "{'TableName':'Balances','TimeToLiveSpecification':{'AttributeName':'ends',"
            + "'Enabled':true}}");
    page.call(
        "PutItem",
        "{'TableName':'Balances','Item':{'id':{'S':'one'},'balance':{'N':'1000'},"
            + "'ends':{'N':'4118000000'},'a':{'S':'\\u202eabc'}}}");
    page.click("Run").see("\"\\u202eabc\"").click("Add filter").fill("Attribute", "balance");
    assertEquals("N", page.value("Type"));
    page.fill("Operator", ">")
        .fill("Value", "990")
        .click("Run")
        .see("1 returned")
        .inspect("typed-filter");

    page.go("/partiql").fill("Statement", "SELECT * FROM Balances").click("Run").see("2100-06-");
    page.click("Edit").click("Form").fill("Value of balance", "2345").submit("Save").see("2345");
    assertEquals(
        "id",
        page.inspect("partiql-edit")
            .evaluate("document.querySelector('th .sort').innerText")
            .asText());
  }

  @Test
  void createsSearchesAndPricesAVectorIndex() {
    create("Sounds");
    for (String id : List.of("3", "5")) {
      page.call(
          "PutItem",
          "{'TableName':'Sounds','Item':{'id':{'S':'song-"
              + id
              + "'},'year':{'N':'"
              + id
              + "'},"
              + "'e':{'L':[{'N':'"
              + id
              + "'},{'N':'4'}]}}}");
    }
    page.go("/tables/Sounds/indexes").click("Create vector index").fill("Index name", "near");
    page.fill("Vector attribute", "e").fill("Dimensions", "2").fill("Distance", "EUCLIDEAN");
    page.click("Add filter attribute")
        .fill("Filter attribute 1", "year")
        .fill("Filter attribute 1 type", "N");
    page.screenshot("create-vector-index").submit("Create").see("e (2)");
    Patience.await(
        "the index is active",
        () ->
            page.call("DescribeTable", "{'TableName':'Sounds'}")
                .at("/Table/VectorIndexes/0/IndexStatus")
                .asText()
                .equals("ACTIVE"));
    Patience.await(
        "the graph has measured its recall",
        () -> client.getFromAdmin("metrics").text().contains("partita_vector_graph_recall{"));
    page.see("100.0 %").inspect("vector-recall");
    page.click("Search").fill("Vector", "[0, x]").click("Run").see("x, which is not a number");
    page.fill("Vector", "[0, 0]")
        .click("Run")
        .see("song-5")
        .see("5.00000")
        .inspect("vector-search");
    page.fill("year equals", "5").click("Run").gone("song-3").see("song-5").submit("Close");
    page.click("Cost").see("Not available").see("2 KiB").inspect("vector-cost");
  }

  private int put(String table, int size) {
    String item = "{'id':{'S':'launch-day'},'x':{'S':'%s'}}".formatted("x".repeat(size));
    return client.post("PutItem", "{'TableName':'%s','Item':%s}".formatted(table, item)).status();
  }

  @Test
  void completesStatements() {
    statements.complete();
  }

  @Test
  void recognizesScans() {
    statements.recognizeScans();
  }

  @Test
  void aFilteredStatementFillsItsPage() {
    statements.fillPages();
  }

  @Test
  void aFilteredStatementCanBeCancelledAndResumed() {
    statements.cancelAndResume();
  }

  @Test
  void savesQueries() {
    statements.saveQueries();
  }

  @Test
  void theGeneratedCodeRuns(@TempDir Path directory) throws Exception {
    new GeneratedPrograms(page, directory).copyAndRun();
  }

  @Test
  void aThrottledBurstIsVisibleAfterwards() throws Exception {
    create("Burst");
    client.postToAdmin("test-controls/capacity", "{'TableName':'Burst','Limits':'enforced'}");
    for (int throttled = 0; throttled < 25; ) {
      throttled += put("Burst", 50_000) == 200 ? 0 : 1;
    }
    Patience.await(
        "the burst is recorded",
        () -> client.getFromAdmin("heat?table=Burst&HistorySeconds=900").text().contains("Rows"));
    client.postToAdmin("test-controls/split-partitions", "{'TableName':'Burst'}");

    page.go("/tables/Burst/heat?range=15m").see("8 partitions over time");
    CommandRun run =
        CommandRun.of("heat", "Burst", "--once", "--endpoint", server.address().toString());
    assertEquals(0, run.exitCode(), run.output());
    assertTrue(run.output().contains("writes 0.0 of"), run.output());
    assertTrue(
        run.output().matches("(?s).*last 15 minutes: 25 throttled between .*id=launch-day.*"),
        run.output());

    assertEquals(
        "25", page.evaluate("document.querySelectorAll('.figures dd')[3].innerText").asText());
    assertFalse(page.evaluate("document.body.innerText").asText().contains("launch-day"));
    page.click("Most throttled").see("id=launch-day").inspect("heat-past");
    page.click("Live").gone("id=launch-day");
    assertEquals(400, client.getFromAdmin("heat?table=Burst&HistorySeconds=901").status());

    page.go("/tables/Burst/charts?range=5m").see("a step of 2 s").inspect("charts-5m");
    // In a step of a minute, 25 throttles would be less than one a second.
    String chart = page.evaluate("document.querySelectorAll('.chart')[2].ariaLabel").asText();
    assertTrue(chart.matches(".*Reads up to 0, Writes up to [1-9].*"), chart);
  }

  @Test
  void setsAndRemovesTestControls() {
    create("Flaky");
    client.postToAdmin("test-controls/reset", "{}");
    page.click("Test controls").see("No control is active");
    page.fill("Table", "Nothing").click("Apply").see("there is no table Nothing");
    page.fill("Table", "Flaky").fill("Operation", "PutItem").fill("Count", "3").click("Apply");
    page.see("throttle, next 3 PutItem requests");
    assertEquals(400, put("Flaky", 1));
    page.see("next 2 PutItem requests");
    page.fill("Control", "split-partitions").click("Apply").see("Split partitions: 4");
    for (String control :
        "delay-indexes capacity hold-transactions stale-reads shift-clock like-aws hold-moves"
            .concat(" cap-writes")
            .split(" ", -1)) {
      page.fill("Control", control).click("Apply").see("Applied: ");
    }
    awaitActive(9);
    page.see("60 min ahead").inspect("test-controls");
    for (int left = 8; left >= 0; left--) {
      page.evaluate("document.querySelector('tbody button').click()");
      awaitActive(left);
    }
    assertEquals(200, put("Flaky", 1));
    page.click("Apply").see("100 a second").click("Reset all").see("No control is active");
  }

  private void awaitActive(int count) {
    Patience.await(
        count + " controls are active",
        () -> page.evaluate("document.querySelectorAll('tbody tr').length").asInt() == count);
  }

  @Test
  void hidesTestControlsThatAreOff(@TempDir Path directory) {
    try (ServerProcess plain = ServerProcess.startPooled(directory, "--in-memory")) {
      page.open(plain.address()).go("/test-controls").see("Test controls are off");
      String navigation = page.evaluate("document.querySelector('nav').innerText").asText();
      assertFalse(navigation.contains("Test controls"), navigation);
      page.leave();
    } finally {
      page.open(server.address());
    }
  }
}
