package dev.partita.conformance.vectors;

import static dev.partita.conformance.vectors.VectorTable.ALL;
import static dev.partita.conformance.vectors.VectorTable.SCOPED;
import static dev.partita.conformance.vectors.VectorTable.key;
import static dev.partita.conformance.vectors.VectorTable.list;
import static dev.partita.conformance.vectors.VectorTable.number;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.regions.TestRegions;
import dev.partita.server.setting.Settings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.SearchVectorsRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;
import software.amazon.awssdk.services.dynamodb.model.VectorIndexDescription;

/** Searches on a server with two groups, in which every index with an item gets a graph. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VectorSearchTest {
  private static final String REGION = "us-east-1";

  private final long seed = Seeds.next("VectorSearchTest");
  private final TestRegions server =
      TestRegions.start(
          settings -> settings.replicationGroups(2).set(Settings.VECTOR_GRAPH_MIN, 1L), REGION);
  private final DynamoDbClient sdk = server.client(REGION);

  @AfterAll
  void stop() {
    server.close();
  }

  private VectorTable table(int dimensions, VectorDistanceFunction distance) {
    return new VectorTable(() -> sdk, dimensions, distance, seed);
  }

  private String metrics() {
    return server.get(REGION, "metrics");
  }

  private void control(String name, VectorTable table, String more) {
    server.post(
        REGION, "test-controls/" + name, "{\"TableName\":\"" + table.name + "\"" + more + "}");
  }

  @ParameterizedTest
  @EnumSource(names = {"COSINE", "EUCLIDEAN", "DOT_PRODUCT"})
  @Tag("slow")
  void randomFiltersMatchTheModel(VectorDistanceFunction distance) {
    VectorTable table = table(10, distance).create(ALL, SCOPED).put(IntStream.range(0, 300));
    table.awaitGraphs(this::metrics).checkFilters(60, ALL, SCOPED);
    // Searches see changes at once, before the graph has them.
    table.put(IntStream.range(200, 400)).delete(IntStream.range(0, 100));
    table.checkFilters(40, ALL, SCOPED);
    control("split-partitions", table, "");
    table.checkFilters(20, ALL, SCOPED);
    assertEquals(0, table.metric(metrics(), "failures"));
  }

  @Test
  void aSmallIndexIsScannedExactlyAndHasNoGraph() {
    try (TestRegions plain = TestRegions.start(REGION)) {
      VectorTable table =
          new VectorTable(() -> plain.client(REGION), 10, VectorDistanceFunction.COSINE, seed);
      table.create(ALL, SCOPED).put(IntStream.range(0, 300)).checkFilters(60, ALL, SCOPED);
      assertEquals(1, table.check(table.search(ALL, table.vector(), 100).build(), _ -> true));
      assertEquals(0, table.metric(plain.get(REGION, "metrics"), "ready"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"COSINE", "EUCLIDEAN", "DOT_PRODUCT"})
  @Tag("slow")
  void extremeVectorsHaveFiniteScoresInOrder(VectorDistanceFunction distance) {
    VectorTable table = table(3, distance).create(ALL);
    float[] values = {0, 1, -1, Float.MAX_VALUE, -Float.MAX_VALUE, Float.MIN_VALUE, 1e-30f};
    List<AttributeValue> vectors = new ArrayList<>();
    for (int code = 0; code < 343; code++) {
      vectors.add(list(values[code % 7], values[code / 7 % 7], values[code / 49]));
      table.put(Map.of("id", number(code), "e", vectors.getLast()));
    }
    table.awaitGraphs(this::metrics);
    for (int query = 0; query < vectors.size(); query += 19) {
      assertEquals(
          1,
          table.check(table.search(ALL, vectors.get(query), 5).build(), _ -> true),
          vectors.get(query)::toString);
    }
    assertEquals(0, table.metric(metrics(), "failures"));
  }

  @Test
  void aScoreIsLimitedToTheRangeOfAFloat() {
    VectorTable table = table(2, VectorDistanceFunction.EUCLIDEAN).create(ALL);
    table.put(Map.of("id", number(1), "e", list(3e38f, 0)));
    var search = table.search(ALL, list(-3e38f, 0), 1).build();
    double score =
        Patience.awaitValue(
                () -> "the item",
                () -> table.sdk().searchVectors(search).searchResults().stream().findAny())
            .score();
    assertEquals(3.4028234663852886E38, score);
  }

  @Test
  void neighboursThatQuantizationCannotTellApartAreFound() {
    VectorTable table = table(4, VectorDistanceFunction.EUCLIDEAN).create(ALL);
    Random random = new Random(seed);
    Supplier<AttributeValue> near = () -> list(1e6f, random.nextFloat(), random.nextFloat(), -1e6f);
    IntStream.range(0, 400).forEach(id -> table.put(Map.of("id", number(id), "e", near.get())));
    table.awaitGraphs(this::metrics);
    for (int search = 0; search < 10; search++) {
      assertEquals(1, table.check(table.search(ALL, near.get(), 3).build(), _ -> true));
    }
  }

  @Test
  void everyKindOfWriteKeepsTheIndexEqualToARebuiltOne() {
    VectorTable table =
        table(6, VectorDistanceFunction.EUCLIDEAN).create(SCOPED, ALL).put(IntStream.range(0, 60));
    sdk.updateTimeToLive(r ->
        r.tableName(table.name)
            .timeToLiveSpecification(s -> s.enabled(true).attributeName("ends")));
    table.awaitGraphs(this::metrics);
    List<String> updates =
        List.of(
            "REMOVE e",
            "REMOVE tenant",
            "SET tenant = :v",
            "SET color = :v",
            "SET e[2] = slot",
            "SET ends = :v");
    for (int id = 0; id < 48; id++) {
      Map<String, AttributeValue> key = key(id);
      String update = updates.get(id % updates.size());
      AttributeValue value =
          update.contains("ends")
              ? number(Instant.now().getEpochSecond() - 1)
              : AttributeValue.fromS("t3");
      table.items.put(
          id,
          sdk.updateItem(r ->
                  r.tableName(table.name)
                      .key(key)
                      .updateExpression(update)
                      .expressionAttributeValues(update.contains(":v") ? Map.of(":v", value) : null)
                      .returnValues("ALL_NEW"))
              .attributes());
    }
    Map<String, AttributeValue> added = table.item(100);
    sdk.transactWriteItems(r ->
        r.transactItems(
            TransactWriteItem.builder().put(p -> p.tableName(table.name).item(added)).build(),
            TransactWriteItem.builder().delete(d -> d.tableName(table.name).key(key(50))).build()));
    table.items.put(100, added);
    table.items.remove(50);
    table.items.values().removeIf(item -> item.containsKey("ends"));
    Patience.await(
        "the items have expired",
        () ->
            sdk.scan(r -> r.tableName(table.name).consistentRead(true)).count()
                == table.items.size());
    table.add(table.index("scoped2"));
    List<VectorIndexDescription> indexes = table.awaitActive().describe().vectorIndexes();
    long rows =
        table.items.values().stream()
            .filter(item -> item.containsKey("e") && item.containsKey("tenant"))
            .count();
    assertEquals(
        List.of(rows, rows),
        List.of(indexes.getFirst().itemCount(), indexes.getLast().itemCount()));
    assertEquals(indexes.getFirst().indexSizeBytes(), indexes.getLast().indexSizeBytes());
    table.checkFilters(60, SCOPED, "scoped2", ALL);
    assertTrue(
        TestRegions.parse(
                server.post(REGION, "check-index", "{\"TableName\":\"" + table.name + "\"}"))
            .path("Consistent")
            .asBoolean());
  }

  @Test
  void anIndexAddedUnderLoadAnswersOnceItIsComplete() {
    VectorTable table =
        table(8, VectorDistanceFunction.COSINE).create().put(IntStream.range(0, 500));
    // Items that are older than the index may not fit it.
    Map<String, AttributeValue> odd = Map.of("id", number(-1), "e", list(1), "color", number(1));
    sdk.putItem(r -> r.tableName(table.name).item(odd));
    control("delay-indexes", table, ",\"Delay\":\"hold\"");
    table.add(table.index(ALL));
    Patience.await(
        "the backfill has begun", () -> table.describe().vectorIndexes().getFirst().backfilling());
    assertEquals("ACTIVE", table.describe().tableStatusAsString());
    DynamoDbException early =
        assertThrows(
            DynamoDbException.class,
            () -> sdk.searchVectors(table.search(ALL, table.vector(), 1).build()));
    assertEquals(
        "Cannot search backfilling vector index: all", early.awsErrorDetails().errorMessage());
    DynamoDbException deletion =
        assertThrows(DynamoDbException.class, () -> sdk.deleteTable(r -> r.tableName(table.name)));
    assertEquals("ResourceInUseException", deletion.awsErrorDetails().errorCode());

    table.put(IntStream.range(400, 600));
    control("delay-indexes", table, ",\"Delay\":\"off\"");
    table.put(IntStream.range(0, 700).filter(id -> id % 3 == 0)).delete(IntStream.range(100, 150));
    VectorIndexDescription index = table.awaitActive().describe().vectorIndexes().getFirst();
    assertNull(index.backfilling());
    Patience.await(
        "all rows are there",
        () -> table.describe().vectorIndexes().getFirst().itemCount() == table.items.size());
    table.checkFilters(20, ALL);
    sdk.updateItem(r -> r.tableName(table.name).key(key(-1)).updateExpression("SET note = id"));

    table.awaitGraphs(this::metrics).drop(ALL);
    Patience.await("the graphs are gone", () -> table.metric(metrics(), "ready") == 0);
    assertFalse(table.awaitActive().describe().hasVectorIndexes());
    assertEquals(1, table.describe().attributeDefinitions().size());
  }

  @Test
  void theVectorIsReturnedOnlyIfItIsNamed() {
    VectorTable table = table(3, VectorDistanceFunction.EUCLIDEAN).create(ALL, SCOPED);
    AttributeValue precise =
        AttributeValue.fromL(List.of(number("0.1"), number("16777217"), number("-1e-60")));
    AttributeValue text = AttributeValue.fromS("t0");
    table.put(Map.of("id", number(1), "e", precise, "tenant", text, "color", text, "note", text));
    BiFunction<String, String, Map<String, AttributeValue>> found =
        (index, projection) ->
            sdk.searchVectors(
                    table
                        .search(index, precise, 9)
                        .projectionExpression(projection)
                        .searchConditionExpression(
                            (index.equals(ALL) ? "color" : "tenant") + " = :t")
                        .expressionAttributeValues(Map.of(":t", text))
                        .build())
                .searchResults()
                .getFirst()
                .item();
    assertEquals(Set.of("id", "tenant", "color", "note"), found.apply(ALL, null).keySet());
    assertEquals(Set.of("id", "tenant", "color"), found.apply(SCOPED, null).keySet());
    assertEquals(
        Map.of(
            "e", AttributeValue.fromL(List.of(number("0.1"), number("16777216.0"), number("0.0")))),
        found.apply(SCOPED, "e, note"));
    assertEquals(Map.of("note", text, "e", list(0.1f)), found.apply(ALL, "e[0], note"));
  }

  @Test
  @Tag("slow")
  void theLargestItemsAndVectors() {
    VectorTable table = table(4_096, VectorDistanceFunction.COSINE).create(ALL);
    for (int id = 0; id < 50; id++) {
      Map<String, AttributeValue> item = table.item(id);
      item.put("color", AttributeValue.fromS("c".repeat(370_000) + id));
      table.put(item);
    }
    table.awaitGraphs(this::metrics);
    assertEquals(1, table.check(table.search(ALL, table.vector(), 10).build(), _ -> true));
    AttributeValue color = table.items.get(7).get("color");
    assertEquals(
        1,
        table.check(
            table
                .search(ALL, table.vector(), 100)
                .searchConditionExpression("color = :c")
                .expressionAttributeValues(Map.of(":c", color))
                .build(),
            item -> item.get("color").equals(color)));
    DynamoDbException large =
        assertThrows(
            DynamoDbException.class,
            () -> sdk.searchVectors(table.search(ALL, table.vector(), 50).build()));
    assertEquals(
        "The search results exceed 16 MB. Lower TopK, or use a ProjectionExpression",
        large.awsErrorDetails().errorMessage());
    sdk.deleteTable(r -> r.tableName(table.name));
  }

  @Test
  void capacityIsChargedInBytes() {
    VectorTable table = table(1_000, VectorDistanceFunction.COSINE).create(ALL, SCOPED);
    Map<String, AttributeValue> item = new HashMap<>(Map.of("id", number(1), "e", table.vector()));
    Function<String, ConsumedCapacity> put =
        asked ->
            sdk.putItem(r -> r.tableName(table.name).item(item).returnConsumedCapacity(asked))
                .consumedCapacity();
    ConsumedCapacity first = put.apply("INDEXES");
    // 4 bytes for the key and 4,001 for the vector, whose numbers take about 7,000.
    assertEquals(4, first.capacityUnits());
    assertEquals(Set.of(ALL), first.vectorIndexes().keySet());
    assertEquals(4_005, first.vectorIndexes().get(ALL).vectorWriteRequestBytes());
    assertFalse(put.apply("INDEXES").hasVectorIndexes());
    item.put("note", AttributeValue.fromS("x"));
    assertFalse(put.apply("TOTAL").hasVectorIndexes());

    SearchVectorsRequest.Builder search = table.search(ALL, item.get("e"), 5);
    assertNull(sdk.searchVectors(search.build()).consumedCapacity());
    double plain =
        sdk.searchVectors(search.returnConsumedCapacity("TOTAL").build())
            .consumedCapacity()
            .vectorSearchRequestBytes();
    assertEquals(Math.rint(30_687.5 + 65 + 9), plain);
    assertEquals(
        plain + 4_000,
        sdk.searchVectors(search.projectionExpression("id, note, e").build())
            .consumedCapacity()
            .vectorSearchRequestBytes());
    assertEquals(3 * plain + 4_000, cloudWatchSum(table, "VectorSearchRequestBytes"));
    assertEquals(4_005 + 4_010, cloudWatchSum(table, "VectorWriteRequestBytes"));
  }

  private double cloudWatchSum(VectorTable table, String metric) {
    long now = Instant.now().getEpochSecond();
    JsonNode statistics =
        server.call(
            REGION,
            "GraniteServiceVersion20100801.GetMetricStatistics",
            """
            {"Namespace":"AWS/DynamoDB","MetricName":"%s","Statistics":["Sum"],"Period":60,
             "StartTime":%d,"EndTime":%d,"Dimensions":[{"Name":"TableName","Value":"%s"},
             {"Name":"VectorIndexName","Value":"all"}]}
            """
                .formatted(metric, now - 900, now + 120, table.name));
    return statistics.required("Datapoints").findValues("Sum").stream()
        .mapToDouble(JsonNode::asDouble)
        .sum();
  }
}
