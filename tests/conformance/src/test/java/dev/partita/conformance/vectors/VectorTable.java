package dev.partita.conformance.vectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.SearchResultItem;
import software.amazon.awssdk.services.dynamodb.model.SearchSchemaElement;
import software.amazon.awssdk.services.dynamodb.model.SearchVectorsRequest;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;
import software.amazon.awssdk.services.dynamodb.model.VectorIndex;
import software.amazon.awssdk.services.dynamodb.model.VectorIndexUpdate;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/**
 * A table with the key {@code id} and the vector {@code e}, and a model of its items. Its index
 * {@code all} has the filters color, tag, weight and slot; {@code scoped} also has the HASH tenant.
 */
final class VectorTable {
  static final String ALL = "all";
  static final String SCOPED = "scoped";

  private static final AtomicInteger NAMES = new AtomicInteger();
  private static final Map<String, String> TYPES =
      Map.of("id", "N", "tenant", "S", "color", "S", "tag", "B", "weight", "N", "slot", "N");

  final String name;
  final Map<Integer, Map<String, AttributeValue>> items = new ConcurrentHashMap<>();
  private final IdentityHashMap<List<AttributeValue>, float[]> parsed = new IdentityHashMap<>();
  private final int dimensions;
  private final VectorDistanceFunction distance;
  private final Random random;
  private final Supplier<DynamoDbClient> client;

  VectorTable(
      Supplier<DynamoDbClient> client, int dimensions, VectorDistanceFunction distance, long seed) {
    this("vectors" + NAMES.incrementAndGet(), client, dimensions, distance, new Random(seed));
  }

  private VectorTable(
      String name,
      Supplier<DynamoDbClient> client,
      int dimensions,
      VectorDistanceFunction distance,
      Random random) {
    this.name = name;
    this.client = client;
    this.dimensions = dimensions;
    this.distance = distance;
    this.random = random;
  }

  /** A model with the present items, for a restored table or a replica. */
  VectorTable copy(String otherName, DynamoDbClient otherClient) {
    VectorTable copy = new VectorTable(otherName, () -> otherClient, dimensions, distance, random);
    copy.items.putAll(items);
    return copy;
  }

  DynamoDbClient sdk() {
    return client.get();
  }

  VectorIndex index(String indexName) {
    List<SearchSchemaElement> schema = new ArrayList<>();
    if (indexName.startsWith(SCOPED)) {
      schema.add(element("tenant", "HASH"));
    }
    List.of("color", "tag", "weight", "slot")
        .forEach(filter -> schema.add(element(filter, "INLINE_FILTER")));
    return VectorIndex.builder()
        .indexName(indexName)
        .vectorAttribute(a -> a.attributeName("e"))
        .dimensions((long) dimensions)
        .distanceFunction(distance)
        .searchSchema(schema)
        .projection(p -> p.projectionType(indexName.startsWith(SCOPED) ? "KEYS_ONLY" : "ALL"))
        .build();
  }

  static SearchSchemaElement element(String attribute, String type) {
    return SearchSchemaElement.builder()
        .attributeName(attribute)
        .searchSchemaElementType(type)
        .build();
  }

  static List<AttributeDefinition> definitions(VectorIndex... indexes) {
    return Stream.concat(
            Stream.of("id"),
            Stream.of(indexes)
                .flatMap(index -> index.searchSchema().stream())
                .map(SearchSchemaElement::attributeName))
        .distinct()
        .map(each ->
            AttributeDefinition.builder()
                .attributeName(each)
                .attributeType(TYPES.getOrDefault(each, "S"))
                .build())
        .toList();
  }

  CreateTableRequest.Builder request(VectorIndex... indexes) {
    return CreateTableRequest.builder()
        .tableName(name)
        .billingMode("PAY_PER_REQUEST")
        .keySchema(KeySchemaElement.builder().attributeName("id").keyType("HASH").build())
        .attributeDefinitions(definitions(indexes))
        .vectorIndexes(indexes.length == 0 ? null : List.of(indexes));
  }

  VectorTable create(String... indexNames) {
    sdk()
        .createTable(
            request(Stream.of(indexNames).map(this::index).toArray(VectorIndex[]::new)).build());
    return awaitActive();
  }

  static VectorIndexUpdate creation(VectorIndex index) {
    return VectorIndexUpdate.builder()
        .create(c ->
            c.indexName(index.indexName())
                .vectorAttribute(index.vectorAttribute())
                .dimensions(index.dimensions())
                .distanceFunction(index.distanceFunction())
                .searchSchema(index.hasSearchSchema() ? index.searchSchema() : null)
                .projection(index.projection()))
        .build();
  }

  TableDescription add(VectorIndex index) {
    return sdk()
        .updateTable(r ->
            r.tableName(name)
                .attributeDefinitions(definitions(index))
                .vectorIndexUpdates(creation(index)))
        .tableDescription();
  }

  void drop(String indexName) {
    sdk()
        .updateTable(r ->
            r.tableName(name)
                .vectorIndexUpdates(
                    VectorIndexUpdate.builder().delete(d -> d.indexName(indexName)).build()));
  }

  TableDescription describe() {
    return sdk().describeTable(r -> r.tableName(name)).table();
  }

  VectorTable awaitActive() {
    Patience.await(
        name + " is active",
        () -> {
          TableDescription table = describe();
          return table.tableStatusAsString().equals("ACTIVE")
              && table.vectorIndexes().stream()
                  .allMatch(index -> index.indexStatusAsString().equals("ACTIVE"));
        });
    return this;
  }

  static AttributeValue number(Object value) {
    return AttributeValue.fromN(value.toString());
  }

  static Map<String, AttributeValue> key(int id) {
    return Map.of("id", number(id));
  }

  static AttributeValue list(float... vector) {
    return AttributeValue.fromL(
        IntStream.range(0, vector.length).mapToObj(i -> number(vector[i])).toList());
  }

  /** Like embeddings, the vectors have fewer degrees of freedom than dimensions. */
  AttributeValue vector() {
    double[] free = DoubleStream.generate(random::nextGaussian).limit(6).toArray();
    float[] vector = new float[dimensions];
    for (int i = 0; i < dimensions; i++) {
      vector[i] = (float) (free[i % 6] + free[i / 6 % 6] / 2 + random.nextGaussian() / 10);
    }
    return list(vector);
  }

  /** A random item. Each filter attribute but slot, and the tenant, may be missing. */
  Map<String, AttributeValue> item(int id) {
    Map<String, AttributeValue> item = new HashMap<>(key(id));
    item.put("e", vector());
    item.put("slot", number(id % 1_000));
    for (String filter : List.of("color", "tag", "weight")) {
      if (random.nextInt(5) > 0) {
        item.put(filter, RandomFilter.value(filter, random));
      }
    }
    if (random.nextInt(10) > 0) {
      item.put("tenant", AttributeValue.fromS("t" + random.nextInt(3)));
    }
    return item;
  }

  void put(Map<String, AttributeValue> item) {
    sdk().putItem(r -> r.tableName(name).item(item));
    items.put(Integer.valueOf(item.get("id").n()), item);
  }

  /** Puts random items with these ids. */
  VectorTable put(IntStream ids) {
    return put(ids.mapToObj(this::item).toList());
  }

  /** Puts random items with given vectors. */
  VectorTable put(IntStream ids, IntFunction<AttributeValue> vectors) {
    return put(
        ids.mapToObj(
                id -> {
                  Map<String, AttributeValue> item = item(id);
                  item.put("e", vectors.apply(id));
                  return item;
                })
            .toList());
  }

  private VectorTable put(List<Map<String, AttributeValue>> added) {
    write(added.stream().map(item -> WriteRequest.builder().putRequest(p -> p.item(item)).build()));
    added.forEach(item -> items.put(Integer.valueOf(item.get("id").n()), item));
    return this;
  }

  void delete(IntStream ids) {
    write(
        ids.peek(items::remove)
            .mapToObj(id -> WriteRequest.builder().deleteRequest(d -> d.key(key(id))).build()));
  }

  private void write(Stream<WriteRequest> writes) {
    writes
        .gather(Gatherers.windowFixed(25))
        .forEach(batch ->
            Patience.await(
                "a batch is written",
                () ->
                    sdk()
                        .batchWriteItem(r -> r.requestItems(Map.of(name, batch)))
                        .unprocessedItems()
                        .isEmpty()));
  }

  SearchVectorsRequest.Builder search(String indexName, AttributeValue vector, int topK) {
    return SearchVectorsRequest.builder()
        .tableName(name)
        .indexName(indexName)
        .searchVector(vector.l())
        .topK(topK);
  }

  private static float[] floats(List<AttributeValue> numbers) {
    float[] floats = new float[numbers.size()];
    IntStream.range(0, floats.length)
        .forEach(i -> floats[i] = Float.parseFloat(numbers.get(i).n()));
    return floats;
  }

  /** The score by the definitions in AWS's guide. */
  private double score(float[] query, float[] vector) {
    double dot = 0;
    double squares = 0;
    double[] lengths = new double[2];
    for (int i = 0; i < dimensions; i++) {
      double left = query[i];
      double right = vector[i];
      dot += left * right;
      squares += (left - right) * (left - right);
      lengths[0] += left * left;
      lengths[1] += right * right;
    }
    return switch (distance) {
      case EUCLIDEAN -> Math.sqrt(squares);
      case DOT_PRODUCT -> dot;
      default ->
          lengths[0] == 0 || lengths[1] == 0
              ? 1
              : 1 - dot / Math.sqrt(lengths[0]) / Math.sqrt(lengths[1]);
    };
  }

  /**
   * Searches, and checks the number, order and scores of the results and that each matches.
   *
   * @return the share of them that are as good as the true results
   */
  double check(SearchVectorsRequest request, Predicate<Map<String, AttributeValue>> matches) {
    float[] query = floats(request.searchVector());
    int sign = distance == VectorDistanceFunction.DOT_PRODUCT ? -1 : 1;
    Map<Integer, Double> costs = new HashMap<>();
    items.forEach((id, item) -> {
      if (item.containsKey("e") && matches.test(item)) {
        costs.put(
            id,
            sign * score(query, parsed.computeIfAbsent(item.get("e").l(), VectorTable::floats)));
      }
    });
    List<Double> best = costs.values().stream().sorted().limit(request.topK()).toList();
    List<SearchResultItem> results = sdk().searchVectors(request).searchResults();
    String context =
        request.searchConditionExpression() + " " + request.expressionAttributeValues();
    assertEquals(best.size(), results.size(), context);
    double previous = Double.NEGATIVE_INFINITY;
    int good = 0;
    for (SearchResultItem result : results) {
      Double cost = costs.remove(Integer.valueOf(result.item().get("id").n()));
      assertNotNull(cost, () -> result + " is repeated or does not match " + context);
      double tolerance =
          Math.abs(cost) * 1e-9 + (distance == VectorDistanceFunction.COSINE ? 1e-12 : 0);
      double limited = Math.clamp(cost, -Float.MAX_VALUE, Float.MAX_VALUE);
      assertEquals(limited, sign * result.score(), tolerance, context);
      assertTrue(sign * result.score() >= previous, context);
      previous = sign * result.score();
      good += cost <= best.getLast() + tolerance ? 1 : 0;
    }
    return results.isEmpty() ? 1 : (double) good / results.size();
  }

  /** Checks searches with random filters in these indexes. */
  void checkFilters(int searches, String... indexNames) {
    double recall = 0;
    for (int search = 0; search < searches; search++) {
      String indexName = indexNames[search % indexNames.length];
      RandomFilter filter = RandomFilter.of(random);
      Map<String, AttributeValue> values = new HashMap<>(filter.values());
      String text = filter.text();
      Predicate<Map<String, AttributeValue>> matches = filter.matches();
      if (indexName.startsWith(SCOPED)) {
        AttributeValue tenant = AttributeValue.fromS("t" + random.nextInt(4));
        values.put(":t", tenant);
        text = random.nextBoolean() ? "tenant = :t AND " + text : text + " AND :t = tenant";
        matches = matches.and(item -> tenant.equals(item.get("tenant")));
      }
      recall +=
          check(
              search(indexName, vector(), 1 + random.nextInt(100))
                  .searchConditionExpression(text)
                  .expressionAttributeValues(values.isEmpty() ? null : values)
                  .build(),
              matches);
    }
    assertTrue(recall / searches >= 0.97, "recall " + recall / searches);
  }

  /** Checks the recall at 10 and 100 with filters that leave 100, 10, 1 and 0.1 %. */
  void checkRecall(int searches) {
    for (int slots : new int[] {1_000, 100, 10, 1}) {
      for (int topK : new int[] {10, 100}) {
        double recall = 0;
        for (int search = 0; search < searches; search++) {
          SearchVectorsRequest.Builder request =
              search(ALL, vector(), topK).projectionExpression("id");
          if (slots < 1_000) {
            request
                .searchConditionExpression("slot < :n")
                .expressionAttributeValues(Map.of(":n", number(slots)));
          }
          recall += check(request.build(), item -> Integer.parseInt(item.get("slot").n()) < slots);
        }
        assertTrue(
            recall / searches >= 0.97,
            "recall at %d of %d slots: %f".formatted(topK, slots, recall / searches));
      }
    }
  }

  /** The sum of this table's samples of a graph metric. */
  double metric(String metrics, String metric) {
    return metrics
        .lines()
        .filter(line ->
            line.startsWith("partita_vector_graph_" + metric) && line.contains("\"" + name + "\""))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /** Waits until the table has complete and measured graphs. Until then, small ones are scanned. */
  VectorTable awaitGraphs(Supplier<String> metrics) {
    Patience.await(
        () ->
            "the graphs are complete: "
                + metrics.get().lines().filter(line -> line.contains("vector_graph")).toList(),
        () -> {
          String now = metrics.get();
          long graphs =
              now.lines()
                  .filter(line ->
                      line.startsWith("partita_vector_graph_ready")
                          && line.contains("\"" + name + "\""))
                  .count();
          return graphs > 0 && metric(now, "settled") == graphs;
        });
    return this;
  }
}
