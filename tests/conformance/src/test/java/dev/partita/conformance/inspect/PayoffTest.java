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
import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The advisor weighs a remedy's reads against its writes. A write unit costs five read units. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PayoffTest {
  private static final String LEAVE = "Leave it as it is.";

  private ServerProcess server;
  private RawClient client;
  private Application table;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = ServerProcess.startPooled(directory, "--in-memory", "--inspect");
    client = new RawClient(server.address());
  }

  @BeforeEach
  void name(TestInfo test) {
    table = new Application(client, test.getTestMethod().orElseThrow().getName());
    json(client.postToAdmin("requests/clear", "{'Suite':true}"));
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  /** Items of one write unit in two collections; 100 of them cost 12.5 units to read. */
  private void fill(int count) {
    table
        .create()
        .fill(
            count,
            n ->
                key(n % 2, n)
                    + text("phase", n / 2 % 25)
                    + text("model", n / 2)
                    + text("kind", n / 2 % 3 == 0 ? 0 : 1)
                    + text("pad", "x".repeat(975)));
  }

  private void read(String operation, String members, String filter) {
    table.call(
        operation,
        members
            + "'FilterExpression':'%s','ExpressionAttributeValues':{':x':{'S':'1'}}"
                .formatted(filter));
  }

  private void query(String filter) {
    read("Query", "'KeyConditionExpression':'pk = :x',", filter);
  }

  private void update(int times, String attribute) {
    for (int n = 0; n < times; n++) {
      table.call(
          "UpdateItem",
          "'Key':{%s},'AttributeUpdates':{'%s':{'Value':{'S':'%d'}}}"
              .formatted(key(0, 0), attribute, n));
    }
  }

  private List<JsonNode> advice() {
    return table.report("Advice", "Subject");
  }

  private JsonNode expect(String start, String words) {
    List<JsonNode> advice = advice();
    assertEquals(1, advice.size(), advice.toString());
    JsonNode finding = advice.getFirst();
    String change = finding.get("Change").asText();
    assertTrue(change.startsWith(start) && change.contains(words), finding.toString());
    assertEquals(start.equals(LEAVE), finding.has("Alternative"));
    assertEquals(start.equals(LEAVE), finding.path("MonthlySaving").asDouble(-1) < 0);
    return finding;
  }

  @Test
  void aSmallTableKeepsItsScanUntilReadsOutnumberWrites() throws Exception {
    table.create().fill(4, n -> key(n, 0) + text("g", n));
    read("Scan", "", "g = :x");
    // Two read units become half a unit.
    JsonNode finding = expect(LEAVE, "pays from 3.4 reads per write; the estimate assumes 1 read");
    assertEquals(3.4, finding.get("BreakEvenReadsPerWrite").asDouble());
    assertEquals("proven", finding.get("Status").asText());
    CommandRun run = CommandRun.of("advise", "--endpoint=" + server.address(), "--fail-on=scan");
    assertEquals(3, run.exitCode(), "the scan still grows with its table");
    assertTrue(run.output().contains("a larger table: Add a global index"), run.output());

    IntStream.range(0, 30).forEach(_ -> table.fill(1, n -> key(n, 0) + text("g", n)));
    IntStream.range(0, 98).forEach(_ -> read("Scan", "", "g = :x"));
    expect(LEAVE, "the recorded traffic has 3.3 reads per write");
    IntStream.range(0, 3).forEach(_ -> read("Scan", "", "g = :x"));
    expect("Add a global index", "the recorded traffic has 3.4 reads per write");
  }

  @Test
  void anUntriedRemedyIsEstimated() {
    table.create().fill(4, n -> key(n, 0) + text("g", n + 2));
    read("Scan", "", "g = :x");
    assertFalse(expect(LEAVE, "pays from about 3.4 reads per write").has("MonthlySaving"));
  }

  @Test
  void anUpdateOfAnIndexKeyCostsTwoRows() {
    fill(200);
    query("phase = :x");
    expect("Add a global index", "pays from 1 read per 2.4 writes");
    update(10, "phase");
    expect("Add a global index", "pays from 1 read per 1.2 writes");
    update(90, "phase");
    expect(LEAVE, "100 recorded updates set its key, which costs 2.0 more write units");
  }

  @Test
  void updatesOfAnIndexKeyCanMakeItHot() {
    table.createIndexed("'ProjectionType':'KEYS_ONLY'");
    for (int n = 0; n < 500; n++) {
      table.call(
          "UpdateItem",
          "'Key':{%s},'AttributeUpdates':{'g':{'Value':{'S':'open'}}}".formatted(key(n, 0)));
    }
    assertEquals(List.of("hot-key"), table.rules());
  }

  private List<String> indexes() {
    return advice().stream().map(each -> each.findValue("IndexName").asText()).toList();
  }

  @Test
  void oneIndexServesTwoPatterns() {
    fill(200);
    // The more expensive pattern is judged first, and would choose its first attribute.
    query("model = :x AND phase = :x");
    query("model = :x AND phase = :x");
    query("phase = :x");
    assertEquals(List.of("by-pk-phase-sk", "by-pk-phase-sk"), indexes());
    RemedyCheck check = new RemedyCheck(table);
    List<JsonNode> advice = advice();
    check.apply(advice.getFirst().get("Remedy"));
    advice.forEach(each -> each.at("/Remedy/Runs").forEach(check::compare));
  }

  @Test
  void aSharedIndexThatSelectsTooLittleIsNotPreferred() {
    table
        .create()
        .fill(
            400,
            n -> key(1, n) + text("kind", n % 3) + text("model", n) + text("pad", "x".repeat(975)));
    query("model = :x AND kind = :x");
    query("model = :x AND kind = :x");
    query("kind = :x");
    assertEquals(List.of("by-model-sk", "by-kind-sk"), indexes());
  }

  @Test
  void aSharedIndexMissesNoItem() {
    fill(40);
    read("Scan", "", "model = :x AND kind = :x");
    read("Scan", "", "model = :x AND kind = :x");
    read("Scan", "", "model = :x AND phase > :x");
    read("Scan", "", "kind = :x");
    List<JsonNode> advice = advice();
    assertEquals(3, advice.size());
    for (JsonNode each : advice) {
      for (JsonNode name : each.at("/Remedy/UpdateTable").findValues("AttributeName")) {
        assertTrue(each.get("Subject").asText().contains(name.asText()), each.toString());
      }
    }
  }

  private void runTests(int extraDeletes) {
    for (int test = 0; test < 25; test++) {
      table.fill(5, n -> key(n, 0) + text("g", n) + text("entity", n < 5 - extraDeletes ? 1 : 2));
      table.call("GetItem", "'Key':{" + key(0, 0) + "}");
      read("Scan", "", "entity = :x");
      IntStream.range(0, 5).forEach(n -> table.call("DeleteItem", "'Key':{" + key(n, 0) + "}"));
    }
  }

  @Test
  void theSetUpAndCleanUpOfASuiteAreIgnored() {
    table.createIndexed("'ProjectionType':'ALL'");
    runTests(0);
    assertEquals(List.of("scan", "unused-index"), table.rules().stream().sorted().toList());
    JsonNode report = json(client.getFromAdmin("advice?Suite=true"));
    assertEquals("[]", report.get("Advice").toString());
    assertTrue(report.get("Undecided").toString().contains("a clean-up"), report.toString());

    // The keys of these deletes cannot have come from the scan.
    json(client.postToAdmin("requests/clear", "{'Suite':true}"));
    runTests(1);
    report = json(client.getFromAdmin("advice?Suite=true"));
    assertEquals(List.of("scan"), report.get("Advice").findValuesAsText("Rule"));
  }
}
