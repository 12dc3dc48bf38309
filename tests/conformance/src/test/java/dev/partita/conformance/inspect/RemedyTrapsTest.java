package dev.partita.conformance.inspect;

import static dev.partita.conformance.inspect.Application.json;
import static dev.partita.conformance.inspect.Application.key;
import static dev.partita.conformance.inspect.Application.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Remedies that pass a trial of the recorded reads, but would fail when they are applied. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemedyTrapsTest {
  private static final String ON_DEMAND = "'BillingMode':'PAY_PER_REQUEST',";
  private static final String ALL = "'ProjectionType':'ALL'";
  private static final String G = ",{'AttributeName':'g','AttributeType':'S'}";
  private static final String SINCE = ",{'AttributeName':'since','AttributeType':'S'}";
  private static final String ONE = "{'S':'1'}";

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
    json(client.postToAdmin("requests/clear", "{}"));
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  private void scan(String filter, String more) {
    table.call(
        "Scan",
        "'FilterExpression':'%s','ExpressionAttributeValues':{':x':%s}%s"
            .formatted(filter, ONE, more));
  }

  private void update(Object pk, String expression, String value) {
    table.call(
        "UpdateItem",
        "'Key':{%s},'UpdateExpression':'%s','ExpressionAttributeValues':{':v':%s}"
            .formatted(key(pk, 0), expression, value));
  }

  private JsonNode expect(String rule, String status, String words) {
    List<JsonNode> found =
        table.report("Advice", "Subject").stream()
            .filter(each -> each.get("Rule").asText().equals(rule))
            .toList();
    assertEquals(1, found.size(), found.toString());
    assertEquals(status, found.getFirst().get("Status").asText(), found.toString());
    assertTrue(found.toString().contains(words), words + " in " + found);
    return found.getFirst();
  }

  private void createSorted() {
    table.create(
        ON_DEMAND
            + "'GlobalSecondaryIndexes':[{'IndexName':'open',"
            + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'},"
            + "{'AttributeName':'since','KeyType':'RANGE'}],'Projection':{%s}}]".formatted(ALL),
        G + SINCE);
    table.fill(6, n -> key(n, 0) + text("g", n % 3) + text("since", n));
  }

  private static String indexOnG(String name, String projection) {
    return "{'IndexName':'%s','KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],".formatted(name)
        + "'Projection':{%s}}".formatted(projection);
  }

  private void fillWide() {
    table.fill(
        12,
        n ->
            key(n, 0)
                + text("g", n % 2)
                + text("a", n % 3)
                + text("pad", "x".repeat(3_000))
                + (n == 2 ? text("gone", 1) : ""));
  }

  private void readLittle() {
    IntStream.range(0, 20)
        .forEach(_ -> table.query("g", 1, ",'IndexName':'byG','ProjectionExpression':'a'"));
  }

  @Test
  void anUpdateThatLeavesAnItemOutsideTheIndex() {
    createSorted();
    update(0, "SET g = :v", ONE);
    update("without g", "SET a = :v", ONE);
    scan("g = :x", "");
    expect("scan", "proven", "Query the index open");

    update("new", "SET g = :v", ONE);
    update("new", "SET since = :v", ONE);
    expect("scan", "proven", "Do not use the index open");
  }

  @Test
  void aDefaultValueDoesNotMakeAnIndexSparse() {
    createSorted();
    update("new", "SET g = :v, since = if_not_exists(since, :v)", ONE);
    scan("g = :x", "");
    expect("scan", "proven", "Query the index open");
  }

  @Test
  void aDefaultValueThatNoKeyCanHave() {
    table.create();
    update(0, "SET g = if_not_exists(g, :v)", "{'NULL':true}");
    update(0, "SET g = :v", ONE);
    scan("g = :x", "");
    expect("scan", "needs-preparation", "NULL: 1 recorded write would have failed");
  }

  @Test
  void aCopiedValue() {
    table.create().fill(1, n -> key(n, 0) + ",'a':{'NULL':true}");
    update(0, "SET g = a, b = :v", ONE);
    update(0, "SET g = if_not_exists(a, :v)", ONE);
    update(0, "SET g = :v", ONE);
    scan("g = :x", "");
    expect("scan", "needs-preparation", "2 recorded updates copied");
  }

  @Test
  void aFilterOnAnAttributeThatItsIndexLacks() {
    table.createIndexed("'ProjectionType':'INCLUDE','NonKeyAttributes':['a','pad']");
    fillWide();
    scan("a = :x AND attribute_not_exists(gone)", ",'IndexName':'byG'");
    assertFalse(expect("scan", "suggestion", "does not project gone").has("Remedy"));
  }

  @Test
  void aSmallerProjectionGainsNoAttribute() {
    table.createIndexed("'ProjectionType':'INCLUDE','NonKeyAttributes':['a','pad']");
    fillWide();
    readLittle();
    scan("a = :x AND attribute_not_exists(gone)", ",'IndexName':'byG','ProjectionExpression':'a'");
    expect("projection", "proven", "INCLUDE a.");
  }

  @Test
  void aProjectionThatAnotherRemedyNeeds() {
    table.createIndexed(ALL);
    fillWide();
    readLittle();
    scan("g = :x", ",'ProjectionExpression':'a'");
    expect("projection", "proven", "INCLUDE a.");
    scan("g = :x", "");
    expect("projection", "needs-preparation", "the remedy for Scan " + table.table());
  }

  @Test
  void anUnusedIndexThatAnotherRemedyNeeds() {
    table.createIndexed(ALL).fill(100, n -> key(n, 0) + text("g", n));
    IntStream.range(0, 20).forEach(_ -> scan("g = :x", ""));
    expect("unused-index", "suggestion", "Keep it if you apply the remedy for Scan");
  }

  @Test
  void aSmallerProjectionCountsTowardsTheLimit() {
    String eleven =
        IntStream.range(0, 11)
            .mapToObj(n -> "'i" + n + "'")
            .collect(
                Collectors.joining(",", "'ProjectionType':'INCLUDE','NonKeyAttributes':[", "]"));
    table.create(
        IntStream.range(0, 10)
            .mapToObj(n -> indexOnG(n == 0 ? "byG" : "old" + n, n == 0 ? ALL : eleven))
            .collect(Collectors.joining(",", ON_DEMAND + "'GlobalSecondaryIndexes':[", "]")),
        G);
    fillWide();
    readLittle();
    scan("a = :x", ",'ProjectionExpression':'g'");
    expect("projection", "proven", "limit of 100 projected attributes");
  }

  @Test
  void theNameOfAVectorIndex() {
    table.create(
        ON_DEMAND
            + "'VectorIndexes':[{'IndexName':'by-title','VectorAttribute':{'AttributeName':'v'},"
            + "'Dimensions':2,'DistanceFunction':'EUCLIDEAN',"
            + "'Projection':{'ProjectionType':'KEYS_ONLY'}}]",
        "");
    table.fill(3, n -> key(n, 0) + text("title", n));
    scan("title = :x", "");
    new RemedyCheck(table).apply(expect("scan", "proven", "by-title").get("Remedy"));
  }
}
