package dev.partita.conformance.inspect;

import static dev.partita.conformance.inspect.Application.json;
import static dev.partita.conformance.inspect.Application.key;
import static dev.partita.conformance.inspect.Application.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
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

/** What the advisor proposes where the obvious remedy is wrong. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RemediesTest {
  private static final String ON_DEMAND = "'BillingMode':'PAY_PER_REQUEST',";
  private static final String X = "':x':{'S':'1'}";
  private static final String XY = X + ",':y':{'S':'2'}";

  private ServerProcess server;
  private RawClient client;
  private Application table;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = ServerProcess.start(directory, "--inspect", "--durability=async");
    client = new RawClient(server.address());
  }

  @BeforeEach
  void name(TestInfo test) {
    table = new Application(client, test.getTestMethod().orElseThrow().getName());
    clear();
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  private void clear() {
    json(client.postToAdmin("requests/clear", "{}"));
  }

  private void scan(String filter, String values) {
    table.call(
        "Scan",
        "'FilterExpression':'%s','ExpressionAttributeValues':{%s}".formatted(filter, values));
  }

  private void newest(String filter, String values, String more) {
    table.call(
        "Query",
        "'KeyConditionExpression':'pk = :p','ScanIndexForward':false,'FilterExpression':'"
            + filter
            + "',"
            + "'ExpressionAttributeValues':{':p':{'S':'all'},%s}%s".formatted(values, more));
  }

  /** Expects one finding, and forgets the requests. */
  private JsonNode expect(String rule, String status, String... words) {
    List<JsonNode> advice = table.report("Advice", "Subject");
    assertEquals(
        List.of(rule + " " + status),
        advice.stream()
            .map(each -> each.get("Rule").asText() + " " + each.get("Status").asText())
            .toList(),
        advice.toString());
    for (String each : words) {
      assertTrue(advice.toString().contains(each), each + " in " + advice);
    }
    clear();
    return advice.getFirst();
  }

  private void createWithIndex(String list, String partitionKey, String attributes) {
    table.create(
        ON_DEMAND
            + "'%s':[{'IndexName':'open','KeySchema':[{'AttributeName':'%s','KeyType':'HASH'},"
                .formatted(list, partitionKey)
            + "{'AttributeName':'since','KeyType':'RANGE'}],"
            + "'Projection':{'ProjectionType':'ALL'}}]",
        ",{'AttributeName':'since','AttributeType':'S'}" + attributes);
  }

  @Test
  void sparseIndex() {
    createWithIndex("GlobalSecondaryIndexes", "g", ",{'AttributeName':'g','AttributeType':'S'}");
    table.fill(90, n -> key(n, 0) + text("g", n % 3) + text("since", n));
    scan("g = :x", X);
    expect("scan", "proven", "Query the index open", "would miss any item without since");

    table.fill(30, n -> key(n, 0) + text("g", n % 3));
    clear();
    scan("g = :x", X);
    expect(
        "scan", "proven", "Add a global index", "it is sparse, and misses 30 items without since");
  }

  @Test
  void aFilterThatAlsoMatchesItemsOutsideItsSparseIndex() {
    createWithIndex("GlobalSecondaryIndexes", "g", ",{'AttributeName':'g','AttributeType':'S'}");
    table.fill(
        20, n -> key(n, 0) + text("g", 0) + text("kind", n % 4) + (n == 3 ? "" : text("since", n)));
    table.call(
        "Scan",
        "'IndexName':'open','FilterExpression':'kind = :x AND since <> :y',"
            + "'ExpressionAttributeValues':{%s}".formatted(XY));
    JsonNode remedy = expect("scan", "proven").get("Remedy");
    RemedyCheck check = new RemedyCheck(table);
    check.apply(remedy);
    // The recorded value does not select the item that the index lacks.
    JsonNode run = remedy.at("/Runs/0");
    ((ObjectNode) run).remove("UnitsBefore");
    ((ObjectNode) run.at("/Original/ExpressionAttributeValues/:x")).put("S", "3");
    ((ObjectNode) run.at("/Requests/0/ExpressionAttributeValues/:v1")).put("S", "3");
    check.compare(run);
  }

  @Test
  void aPartitionKeyThatIsTooLongForASortKey() {
    createWithIndex("GlobalSecondaryIndexes", "g", ",{'AttributeName':'g','AttributeType':'S'}");
    table.fill(
        20, n -> key(n, 0) + text("kind", n % 4) + text("g", n == 3 ? "x".repeat(1_500) : "9"));
    scan("kind = :x AND g > :y", XY);
    expect("scan", "proven", "partition key kind, and query it", "g is over 1,024 bytes in 1 item");
  }

  @Test
  void valuesThatNoKeyCanHave() {
    table
        .create()
        .fill(
            40,
            n ->
                key(n, 0)
                    + (n % 2 == 0 ? ",'boss':{'NULL':true}" : text("boss", n == 39 ? "" : n)));
    scan("boss = :x", X);
    JsonNode finding =
        expect(
            "scan", "needs-preparation", "from the 21 items in which it is NULL or an empty value");
    assertFalse(finding.toString().contains("39"), "shows stored values: " + finding);

    table.fill(40, n -> key(n, 0) + text("boss", n));
    table.call(
        "UpdateItem",
        "'Key':{"
            + key(0, 0)
            + "},'UpdateExpression':'SET boss = :n','ExpressionAttributeValues':{':n':{'N':'1'}}");
    table.call("DeleteItem", "'Key':{" + key(0, 0) + "}");
    scan("boss = :x", X);
    expect("scan", "needs-preparation", "a number: 1 recorded write would have failed");

    scan("boss = :x", X);
    scan("boss = :x", "':x':{'NULL':true}");
    assertFalse(expect("scan", "suggestion", "No index on boss").has("Remedy"));
  }

  @Test
  void unusedLocalIndex() {
    createWithIndex("LocalSecondaryIndexes", "pk", "");
    table.fill(100, n -> key(n, 0) + text("since", n));
    IntStream.range(0, 20).forEach(n -> table.query("pk", n, ""));
    expect("unused-index", "suggestion", "new table", "cannot be deleted");
  }

  @Test
  void anExistingLocalIndexAndASmallerProjection() {
    createWithIndex("LocalSecondaryIndexes", "pk", "");
    table.fill(100, n -> key("all", n) + text("since", n % 10));
    table.call(
        "Query",
        "'KeyConditionExpression':'pk = :p','FilterExpression':'since = :x',"
            + "'ConsistentRead':true,'ExpressionAttributeValues':{':p':{'S':'all'},"
            + X
            + "}");
    JsonNode local = expect("filter", "proven", "Query the index open", "Sort the results by sk");
    local.at("/Remedy/Runs").forEach(new RemedyCheck(table)::compare);

    table = new Application(client, "wide").createIndexed("'ProjectionType':'ALL'");
    table.fill(
        40, n -> key(n, 0) + text("g", n % 4) + text("title", n) + text("pad", "x".repeat(3_000)));
    IntStream.range(0, 20)
        .forEach(n -> table.query("g", n % 4, ",'IndexName':'byG','ProjectionExpression':'title'"));
    JsonNode remedy = expect("projection", "proven", "INCLUDE title").get("Remedy");
    assertEquals(-2, remedy.get("AddedWriteUnits").asDouble());
    RemedyCheck check = new RemedyCheck(table);
    check.apply(remedy);
    for (JsonNode run : remedy.get("Runs")) {
      ((ObjectNode) run.at("/Requests/0")).put("IndexName", "byG-2");
      check.compare(run);
    }
  }

  @Test
  void newestFirst() {
    table
        .create()
        .fill(
            200,
            n ->
                key("all", n)
                    + text("author", n % 20)
                    + text("pad", "x".repeat(500))
                    + ",'tags':{'L':[{'S':'"
                    + n % 15
                    + "'}]}");
    newest("author = :x", X, "");
    JsonNode finding = expect("filter", "proven", "the partition key author and the sort key sk");
    assertEquals(
        List.of("CloudFormation", "CDK", "Terraform", "CLI", "Python", "JavaScript", "Java"),
        finding.at("/Remedy/Code").propertyStream().map(Map.Entry::getKey).toList());
    // 13 units become 1, at $0.125 a million, and each write pays one more at $0.625 a million.
    assertEquals(13, finding.at("/Remedy/UnitsBefore").asDouble());
    assertEquals(2.30, finding.get("MonthlySaving").asDouble());

    newest("author IN (:x, :y)", XY, "");
    expect("filter", "proven", "one query for each value", "Sort the results by sk");
    newest("contains(tags, :x)", X, "");
    expect("filter", "suggestion", "one more item for each of its elements");
    newest("contains(author, :x)", "':x':{'S':'7'}", "");
    newest("contains(author, :x)", "':x':{'S':'8'}", "");
    assertEquals(
        "No key can select by this filter.", expect("filter", "suggestion").get("Change").asText());
    newest("author < :x", X, "");
    expect("filter", "suggestion", "would lose the order by sk");
    newest("author = :x", X, ",'Limit':20");
    assertFalse(
        expect("ignored-page", "suggestion", "before the filter").toString().contains("set Limit"));
    scan("author = :x OR author = :y", XY);
    expect("scan", "proven", "the partition key author,", "one query for each value");
  }

  private void scanFor(String attribute, String projection) {
    table.call(
        "Scan",
        "'FilterExpression':'%s = :x','ExpressionAttributeValues':{%s},'ProjectionExpression':'%s'"
            .formatted(attribute, X, projection));
  }

  /** Indexes on g that project so many attributes each. */
  private static String indexes(int... included) {
    return IntStream.range(0, included.length)
        .mapToObj(n ->
            ("{'IndexName':'old%s','KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],"
                    + "'Projection':{%s}}")
                .formatted(
                    n,
                    included[n] == 0
                        ? "'ProjectionType':'ALL'"
                        : IntStream.range(0, included[n])
                            .mapToObj(each -> "'i" + each + "'")
                            .collect(
                                Collectors.joining(
                                    ",", "'ProjectionType':'INCLUDE','NonKeyAttributes':[", "]"))))
        .collect(Collectors.joining(",", ON_DEMAND + "'GlobalSecondaryIndexes':[", "]"));
  }

  private void createWide(String members) {
    table.create(members, ",{'AttributeName':'g','AttributeType':'S'}");
    table.fill(
        20,
        n ->
            key(n, 0)
                + text("a", n % 4)
                + text("b", n % 5)
                + text("c", n)
                + text("g", n % 2)
                + text("pad", "x".repeat(3_000)));
  }

  private void readLittleOfOld0() {
    IntStream.range(0, 20)
        .forEach(n -> table.query("g", n % 2, ",'IndexName':'old0','ProjectionExpression':'b, c'"));
  }

  @Test
  void theLimitOfProjectedAttributes() {
    createWide(
        indexes(0, 20, 20, 20, 20, 18)
            + ",'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'v'},"
            + "'Dimensions':2,'DistanceFunction':'EUCLIDEAN',"
            + "'Projection':{'ProjectionType':'KEYS_ONLY'}}]");
    clear();
    readLittleOfOld0();
    assertEquals(List.of(), table.rules());
    clear();
    scanFor("a", "c");
    scanFor("b", "c");
    List<JsonNode> both = table.report("Advice", "Subject");
    assertEquals(2, both.size());
    for (JsonNode each : both) {
      assertTrue(each.get("Change").asText().endsWith("limit of 100 projected attributes."));
      assertEquals("INCLUDE", each.findValue("ProjectionType").asText());
    }
    clear();
    scanFor("a", "b, c");
    JsonNode remedy = expect("scan", "proven").get("Remedy");
    assertEquals("ALL", remedy.findValue("ProjectionType").asText());
    RemedyCheck check = new RemedyCheck(table);
    check.apply(remedy);
    remedy.get("Runs").forEach(check::compare);
  }

  @Test
  void theLimitOfIndexes() {
    createWide(indexes(new int[20]));
    clear();
    scanFor("a", "c");
    assertFalse(expect("scan", "suggestion", "limit of 20 global indexes").has("Remedy"));
    readLittleOfOld0();
    expect("projection", "needs-preparation", "Delete the index old0");
  }

  @Test
  void findingsShareAnIndex() {
    createWide(indexes(1));
    scanFor("a", "b, c");
    scanFor("a", "c");
    scanFor("a", "g");
    Map<String, JsonNode> found = new HashMap<>();
    for (JsonNode each : table.report("Advice", "Subject")) {
      JsonNode request = each.at("/Remedy/Runs/0/Original");
      found.put(request.get("ProjectionExpression").asText(), each);
    }
    JsonNode payer = found.get("b, c");
    JsonNode sharer = found.get("c");
    assertEquals(payer.at("/Remedy/UpdateTable"), sharer.at("/Remedy/UpdateTable"));
    assertEquals(payer.get("Subject"), sharer.at("/Remedy/SharedWith"));
    assertEquals(payer.at("/Remedy/UpdateTable"), found.get("g").at("/Remedy/UpdateTable"));
    // A read unit a second costs $0.3285 a month. Each bears a third of a write unit, at $1.6425.
    for (JsonNode each : found.values()) {
      double units =
          each.at("/Remedy/UnitsBefore").asDouble() - each.at("/Remedy/UnitsAfter").asDouble();
      assertEquals(units * 0.3285 - 1.6425 / 3, each.get("MonthlySaving").asDouble(), 0.011);
    }
    RemedyCheck check = new RemedyCheck(table);
    check.apply(payer.get("Remedy"));

    found.values().forEach(each -> each.at("/Remedy/Runs").forEach(check::compare));
  }

  @Test
  void fewOfManyKeys() {
    table.create().fill(300, n -> key(n, 0));
    clear();
    IntStream.range(0, 500).forEach(n -> table.call("GetItem", "'Key':{" + key(n % 5, 0) + "}"));
    assertEquals(List.of(), table.rules());
  }

  @Test
  void fullScans() throws Exception {
    table.create().fill(5, n -> key(n, 0));
    IntStream.range(0, 20).forEach(_ -> table.call("Scan", "'Limit':1"));
    IntStream.range(0, 19).forEach(_ -> table.call("Scan", "'Select':'COUNT'"));
    assertEquals(List.of(), table.rules());
    table.call("Scan", "'Select':'COUNT'");
    assertEquals(
        3, CommandRun.of("advise", "--endpoint=" + server.address(), "--fail-on=all").exitCode());
    expect("full-scan", "suggestion", "20 scans read the whole table");
  }

  @Test
  void expiry() {
    long now = System.currentTimeMillis();
    table.create().fill(5, n -> key(n, 0) + ",'expires':{'N':'1'},'due':{'N':'1'}");
    scan("expires < :x", "':x':{'N':'" + now / 1_000 + "'}");
    assertFalse(
        expect("time-to-live", "suggestion", "enable time to live on expires")
            .toString()
            .contains("milliseconds"));
    scan("expires < :x", "':x':{'N':'" + now + "'}");
    expect("time-to-live", "suggestion", "not in milliseconds");
    scan("due < :x", "':x':{'N':'" + now / 1_000 + "'}");
    scan("expires < :x", "':x':{'N':'" + (now / 1_000 - 86_400) + "'}");
    assertEquals(List.of(), table.rules());
  }

  @Test
  void getsAndPuts() {
    table.create().fill(150, n -> key(n, 0));
    IntStream.range(0, 150).forEach(n -> table.call("GetItem", "'Key':{" + key(n, 0) + "}"));
    assertEquals(
        "pk = '149' AND sk = '0'",
        json(client.getFromAdmin("requests?Limit=1")).at("/Requests/0/Key").asText());
    expect(
        "get-batch",
        "suggestion",
        "BatchGetItem. That saves round trips, and the units of repeated keys");
    for (String condition : List.of(",'ConditionExpression':'attribute_exists(pk)'", "")) {
      assertEquals(List.of(), table.rules());
      for (int n = 0; n < 10; n++) {
        table.call("GetItem", "'Key':{" + key(n, 0) + "}");
        table.call("PutItem", "'Item':{" + key(n, 0) + text("seen", n) + "}" + condition);
      }
    }
    expect("lost-update", "suggestion", "condition on a version");
  }

  @Test
  void aTrialLeavesNoTrace() {
    table.create().fill(50, n -> key(n, 0) + text("g", n));
    scan("g = :x", X);
    Supplier<List<Object>> state =
        () ->
            List.of(
                client.post("ListTables", "{}").text(),
                new RemedyCheck(table).describe(),
                client
                    .getFromAdmin("metrics")
                    .text()
                    .lines()
                    .filter(line -> line.contains("consumed") && line.contains(table.table()))
                    .toList());
    List<Object> before = state.get();
    assertNotEquals(List.of(), before.getLast());
    expect("scan", "proven");
    assertEquals(before, state.get());
  }

  @Test
  void vectorSearches() {
    table.create(
        ON_DEMAND
            + "'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'v'},"
            + "'Dimensions':256,'DistanceFunction':'EUCLIDEAN',"
            + "'SearchSchema':[{'AttributeName':'g','SearchSchemaElementType':'INLINE_FILTER'}],"
            + "'Projection':{'ProjectionType':'KEYS_ONLY'}}]",
        ",{'AttributeName':'g','AttributeType':'S'}");
    String vector = "[" + String.join(",", Collections.nCopies(256, "{'N':'0.5'}")) + "]";
    table.fill(4, n -> key(n, 0) + text("g", n % 2) + ",'v':{'L':" + vector + "}");
    String search =
        "'IndexName':'near','TopK':3,'ReturnConsumedCapacity':'TOTAL','SearchVector':" + vector;
    Patience.await(
        "the index has all items",
        () -> table.call("SearchVectors", search).get("SearchResults").size() == 3);
    clear();
    assertFalse(
        table.call("SearchVectors", search.replace("TOTAL", "NONE")).has("ConsumedCapacity"));
    JsonNode response =
        table.call(
            "SearchVectors",
            search
                + ",'SearchConditionExpression':'g = :x','ExpressionAttributeValues':{"
                + X
                + "}");
    long bytes = response.at("/ConsumedCapacity/VectorSearchRequestBytes").asLong();
    JsonNode seen = json(client.getFromAdmin("requests?Limit=1")).at("/Requests/0");
    assertEquals("TOP 3 WHERE g = '1'", seen.get("Expressions").asText());
    assertEquals(response.get("SearchResults").size(), seen.get("ItemsReturned").asInt());
    assertEquals(bytes, seen.get("VectorSearchBytes").asLong());
    Map<String, Double> dollars = new HashMap<>();
    json(client.getFromAdmin("advice?Rate=1000"))
        .get("Patterns")
        .forEach(each ->
            dollars.put(each.get("Pattern").asText(), each.get("MonthlyDollars").asDouble()));
    assertEquals(Set.of("TOP ?", "TOP ? WHERE g = ?"), dollars.keySet());
    assertTrue(dollars.get("TOP ?") > 0);
    assertEquals(
        1_000 * 730 * 3_600.0 * bytes / (1 << 30) * 0.002, dollars.get("TOP ? WHERE g = ?"), 0.01);
  }
}
