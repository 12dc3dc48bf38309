package dev.partita.conformance.vectors;

import static dev.partita.conformance.vectors.VectorTable.ALL;
import static dev.partita.conformance.vectors.VectorTable.SCOPED;
import static dev.partita.conformance.vectors.VectorTable.element;
import static dev.partita.conformance.vectors.VectorTable.key;
import static dev.partita.conformance.vectors.VectorTable.list;
import static dev.partita.conformance.vectors.VectorTable.number;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.conformance.Patience;
import dev.partita.conformance.regions.TestRegions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.SearchSchemaElement;
import software.amazon.awssdk.services.dynamodb.model.SearchVectorsRequest;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;
import software.amazon.awssdk.services.dynamodb.model.VectorIndex;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** AWS's errors for vector indexes, their items and their searches. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VectorErrorsTest {
  private static final String REGION = "us-east-1";
  private static final String INVALID = "One or more parameter values were invalid: ";
  private static final String IN_USE = "Attempt to change a resource which is still in use: ";
  private static final String ONE_AT_A_TIME =
      "Subscriber limit exceeded: Only 1 online index can be created"
          + " or deleted simultaneously per table";

  private final TestRegions server = TestRegions.start(REGION);
  private final DynamoDbClient sdk = server.client(REGION);
  private final VectorTable table = table().create(ALL, SCOPED);

  @AfterAll
  void stop() {
    server.close();
  }

  private VectorTable table() {
    return new VectorTable(() -> sdk, 3, VectorDistanceFunction.COSINE, 1);
  }

  private static void fails(String type, String message, Runnable request) {
    DynamoDbException error = assertThrows(DynamoDbException.class, request::run, message);
    assertEquals(
        type + ": " + message,
        error.awsErrorDetails().errorCode() + ": " + error.awsErrorDetails().errorMessage());
  }

  private static void invalid(String message, Runnable request) {
    fails("ValidationException", message, request);
  }

  private static VectorIndex plain(VectorTable of, String name, String attribute, long dimensions) {
    return of.index(ALL).toBuilder()
        .indexName(name)
        .searchSchema((List<SearchSchemaElement>) null)
        .vectorAttribute(a -> a.attributeName(attribute))
        .dimensions(dimensions)
        .build();
  }

  private void creationFails(String problem, CreateTableRequest.Builder request) {
    invalid(INVALID + problem, () -> sdk.createTable(request.build()));
  }

  @Test
  void createTable() {
    VectorTable next = table();
    VectorIndex index = next.index(ALL);
    creationFails(
        "Vector indexes are only supported for PAY_PER_REQUEST tables",
        next.request(index)
            .billingMode("PROVISIONED")
            .provisionedThroughput(t -> t.readCapacityUnits(1L).writeCapacityUnits(1L)));
    creationFails(
        "Number of dimensions must be between 1 and 4096 inclusive.",
        next.request(plain(next, ALL, "e", 4_097)));
    creationFails(
        "VectorIndex count exceeds the per-table limit of 5",
        next.request(
            IntStream.range(0, 6).mapToObj(i -> next.index(ALL + i)).toArray(VectorIndex[]::new)));
    creationFails(
        "One element in SearchSchema is not defined in attribute definitions",
        next.request(index).attributeDefinitions(VectorTable.definitions()));
    creationFails(
        "Conflicting attribute definition for 'id'. An attribute cannot be defined in"
            + " AttributeDefinitions when used as a VectorAttribute.",
        next.request(plain(next, ALL, "id", 3)));
    creationFails(
        "Conflicting attribute definition for 'e'. All VectorIndexes on the same"
            + " vector attribute must use the same dimensions.",
        next.request(index, plain(next, "other", "e", 4)));
    creationFails("Duplicate index name: all", next.request(index, index));
    String count = "at 'SearchSchema' failed to satisfy constraint: Member must have ";
    creationFails(
        "Value '2' " + count + "HASH count less than or equal to 1",
        next.request(
            index.toBuilder().searchSchema(element("a", "HASH"), element("b", "HASH")).build()));
    creationFails(
        "Value '19' " + count + "INLINE_FILTER count less than or equal to 18",
        next.request(
            index.toBuilder()
                .searchSchema(
                    IntStream.range(0, 19)
                        .mapToObj(i -> element("f" + i, "INLINE_FILTER"))
                        .toList())
                .build()));
    creationFails(
        "Number of projected attributes in all indexes exceeds limit of"
            + " 100, number of projected attributes:105",
        next.request(
            IntStream.range(0, 5)
                .mapToObj(i ->
                    next.index(SCOPED + i).toBuilder()
                        .projection(p ->
                            p.projectionType("INCLUDE")
                                .nonKeyAttributes(
                                    IntStream.range(0, 16).mapToObj(n -> "a" + n).toList()))
                        .build())
                .toArray(VectorIndex[]::new)));
  }

  @Test
  void updateTable() {
    String redefined =
        INVALID
            + "Attributes cannot be redefined. Please check that your attribute has the"
            + " same type as previously defined. Existing schema: ";
    invalid(
        redefined
            + "VectorIndexSchema:[VectorAttribute: key{e:L:3}] New schema:"
            + " VectorIndexSchema:[VectorAttribute: key{e:L:16}]",
        () -> table.add(plain(table, "other", "e", 16)));
    invalid(
        redefined
            + "Schema:[SchemaElement: key{id:N:HASH}] New schema:"
            + " VectorIndexSchema:[VectorAttribute: key{id:L:4}]",
        () ->
            sdk.updateTable(r ->
                r.tableName(table.name)
                    .vectorIndexUpdates(VectorTable.creation(plain(table, "other", "id", 4)))));
    invalid(
        INVALID + "One element in SearchSchema is not defined in attribute definitions",
        () ->
            sdk.updateTable(r ->
                r.tableName(table.name)
                    .vectorIndexUpdates(VectorTable.creation(table.index("other")))));
    invalid(
        "Attempting to create an index which already exists", () -> table.add(table.index(ALL)));
    invalid(
        INVALID + "Vector indexes are only supported for PAY_PER_REQUEST tables",
        () ->
            sdk.updateTable(r ->
                r.tableName(table.name)
                    .billingMode("PROVISIONED")
                    .provisionedThroughput(t -> t.readCapacityUnits(1L).writeCapacityUnits(1L))));
    fails(
        "LimitExceededException",
        ONE_AT_A_TIME,
        () ->
            sdk.updateTable(r ->
                r.tableName(table.name)
                    .vectorIndexUpdates(
                        VectorTable.creation(plain(table, "one", "e", 3)),
                        VectorTable.creation(plain(table, "two", "e", 3)))));
    fails(
        "ResourceNotFoundException",
        "Requested resource not found: Index absent for table " + table.name,
        () -> table.drop("absent"));
    VectorTable full = table().create("all1", "all2", "all3", "all4", "all5");
    fails(
        "LimitExceededException",
        "Subscriber limit exceeded: Number of vector secondary"
            + " indexes exceeds per-table limit of 5",
        () -> full.add(full.index(ALL)));
  }

  @Test
  void anIndexInItsAllocationPhase() {
    try (TestRegions slow =
        TestRegions.start(settings -> settings.transitionDelay(Duration.ofSeconds(2)), REGION)) {
      Patience.inTime(
          Duration.ofSeconds(2),
          () ->
              new VectorTable(() -> slow.client(REGION), 3, VectorDistanceFunction.COSINE, 1)
                  .create(),
          next -> {
            TableDescription added = next.add(next.index(ALL));
            assertEquals("UPDATING", added.tableStatusAsString());
            assertEquals("CREATING", added.vectorIndexes().getFirst().indexStatusAsString());
            assertEquals(false, added.vectorIndexes().getFirst().backfilling());
            String which = " Table: " + next.name + " Index: all";
            fails(
                "ResourceInUseException",
                IN_USE + "Index is being created. " + which,
                () -> next.add(next.index(ALL)));
            fails("LimitExceededException", ONE_AT_A_TIME, () -> next.add(next.index(SCOPED)));
            fails(
                "ResourceInUseException",
                IN_USE
                    + "Index creation is in resource allocation phase. Retry deletion during"
                    + " backfilling phase or when the index is active."
                    + which,
                () -> next.drop(ALL));
            invalid(
                "The table does not have the specified index: all",
                () -> next.sdk().searchVectors(next.search(ALL, list(1, 2, 3), 1).build()));
          });
    }
  }

  private void writesFail(String message, String attribute, AttributeValue value) {
    Map<String, AttributeValue> item = Map.of("id", number(1), attribute, value);
    invalid(message, () -> sdk.putItem(r -> r.tableName(table.name).item(item)));
    invalid(
        message,
        () ->
            sdk.batchWriteItem(r ->
                r.requestItems(
                    Map.of(
                        table.name,
                        List.of(WriteRequest.builder().putRequest(p -> p.item(item)).build())))));
    if (!attribute.equals("tenant")) {
      invalid(
          message,
          () ->
              sdk.updateItem(r ->
                  r.tableName(table.name)
                      .key(key(1))
                      .updateExpression("SET " + attribute + " = :v")
                      .expressionAttributeValues(Map.of(":v", value))));
    }
    assertThrows(
        DynamoDbException.class,
        () ->
            sdk.transactWriteItems(r ->
                r.transactItems(
                    TransactWriteItem.builder()
                        .put(p -> p.tableName(table.name).item(item))
                        .build())));
    assertFalse(
        sdk.getItem(r -> r.tableName(table.name).key(key(1)).consistentRead(true)).hasItem());
  }

  @Test
  void writes() {
    String invalid = "One or more parameter values were invalid. ";
    writesFail(
        invalid + "Invalid size for parameter e, Expected: 3, Actual: 2 IndexName: all",
        "e",
        list(1, 2));
    writesFail(
        invalid
            + "Invalid type for parameter e[1], Expected: 32-bit floating"
            + " point number, Actual: S. IndexName: all",
        "e",
        AttributeValue.fromL(List.of(number(1), AttributeValue.fromS("2"), number(3))));
    writesFail(
        invalid
            + "Invalid type for parameter e, Expected: 32-bit floating"
            + " point number list IndexName: all",
        "e",
        AttributeValue.fromNs(List.of("1", "2", "3")));
    writesFail(
        invalid
            + "Invalid value for parameter e[2], Value: -3.5E+38 is outside valid range"
            + " [-3.4028235E38, 3.4028235E38]. IndexName: all",
        "e",
        AttributeValue.fromL(List.of(number(1), number(2), number("-3.5e38"))));
    writesFail(
        invalid + "Attribute 'color' type mismatch. Expected: S, Actual: N. IndexName: all",
        "color",
        number(1));
    writesFail(
        "One or more parameter values are not valid. A value specified for a secondary"
            + " index key is not supported. The AttributeValue for a"
            + " key attribute cannot contain an empty string value."
            + " IndexName: scoped, IndexKey: tenant",
        "tenant",
        AttributeValue.fromS(""));
  }

  @Test
  void searches() {
    SearchVectorsRequest good = table.search(ALL, list(1, 2, 3), 1).build();
    SearchVectorsRequest absent = good.toBuilder().tableName("absent").build();
    invalid(
        "Provided TopK value '101' is out of valid range. The value"
            + " must be between 1 and 100 inclusive",
        () -> sdk.searchVectors(absent.toBuilder().topK(101).build()));
    for (AttributeValue wrong : List.of(AttributeValue.fromS("1"), number("1e39"), list(1))) {
      invalid(
          "Search vector contains invalid values. All values in the search vector"
              + " must be a 32-bit floating-point number attribute",
          () -> sdk.searchVectors(absent.toBuilder().searchVector(wrong).build()));
    }
    fails(
        "ResourceNotFoundException",
        "Requested resource not found",
        () -> sdk.searchVectors(absent));
    invalid(
        "Input search vector dimension 2 does not match vector index dimension 3",
        () -> sdk.searchVectors(table.search(ALL, list(1, 2), 1).build()));
    invalid(
        "The table does not have the specified index: absent",
        () -> sdk.searchVectors(good.toBuilder().indexName("absent").build()));
    invalid(
        "Query operation not supported on this index type.",
        () ->
            sdk.query(r ->
                r.tableName(table.name)
                    .indexName(ALL)
                    .keyConditionExpression("id = :v")
                    .expressionAttributeValues(Map.of(":v", number(1)))));
    invalid(
        "Scan operation not supported on this index type",
        () -> sdk.scan(r -> r.tableName(table.name).indexName(ALL)));
    invalid(
        "Scan operation not supported on this index type",
        () ->
            sdk.executeStatement(r -> r.statement("SELECT * FROM \"" + table.name + "\".\"all\"")));
  }

  private void conditionFails(String indexName, String condition, String message) {
    Map<String, AttributeValue> values =
        new HashMap<>(Map.of(":s", AttributeValue.fromS("a"), ":n", number(1), ":z", number(0)));
    values.keySet().removeIf(name -> condition == null || !condition.contains(name));
    invalid(
        message,
        () ->
            sdk.searchVectors(
                table
                    .search(indexName, list(1, 2, 3), 1)
                    .searchConditionExpression(condition)
                    .expressionAttributeValues(values.isEmpty() ? null : values)
                    .build()));
  }

  @Test
  void theGrammarOfConditions() {
    String values = " expression attribute values (:value), not attribute names";
    Map.ofEntries(
            Map.entry("", "The expression can not be empty;"),
            Map.entry(
                "color.a = :s",
                "SearchConditionExpression cannot have conditions on nested attributes"),
            Map.entry(
                "color = tag",
                "Invalid condition in SearchConditionExpression: Multiple"
                    + " attribute names used in one condition"),
            Map.entry(
                "size(color) = :n",
                "The function is not allowed in a search condition; function: size"),
            Map.entry(
                "begins_with(color, :s)",
                "The function is not allowed in a search condition; function: begins_with"),
            Map.entry("color IN (:s, tag)", "The IN operator list must contain only" + values),
            Map.entry(
                "color IN (" + ":s,".repeat(100) + ":s)",
                "The IN operator is provided with too many operands; number of operands: 101"),
            Map.entry("slot BETWEEN :n AND weight", "The BETWEEN operator bounds must be" + values),
            Map.entry(
                "slot BETWEEN :n AND :z",
                "The BETWEEN operator requires upper bound to be greater than or"
                    + " equal to lower bound; lower bound operand:"
                    + " AttributeValue: {N:1}, upper bound operand: AttributeValue: {N:0}"),
            Map.entry(
                "slot = :n OR ".repeat(50) + "slot = :n",
                "The expression contains too many conditions; number"
                    + " of conditions: 51, maximum: 50"),
            Map.entry(
                "slot=:n OR ".repeat(200) + "slot = :n",
                "The expression contains too many operators; operator count: 301"),
            Map.entry(
                "color = :x",
                "An expression attribute value used in expression is"
                    + " not defined; attribute value: :x"),
            Map.entry("name = :s", "Attribute name is a reserved keyword; reserved keyword: name"))
        .forEach((condition, problem) ->
            conditionFails(ALL, condition, "Invalid SearchConditionExpression: " + problem));
  }

  @Test
  void conditionsThatDoNotFitTheIndex() {
    String must = "SearchConditionExpression must ";
    conditionFails(SCOPED, null, must + "be provided when SearchSchema has a HASH key");
    conditionFails(
        SCOPED, "unlisted = :s", must + "have all HASH attributes in configured SearchSchema");
    for (String misuse :
        List.of("tenant <> :s", "NOT tenant = :s", "tenant = :s OR color = :s", "tenant IN (:s)")) {
      conditionFails(
          SCOPED,
          misuse,
          must + "use = on the HASH attribute, not inside OR or NOT; HASH attribute: tenant");
    }
    conditionFails(
        SCOPED,
        "tenant = :s AND tenant = :s",
        must
            + "contain only one condition on the HASH attribute; to search more than one HASH"
            + " value, make one SearchVectors call for each value");
    conditionFails(
        ALL,
        "tenant = :s AND color < :s",
        must + "not contain any attributes that is not in SearchSchema. Invalid attribute: tenant");
    conditionFails(
        ALL,
        "color < :s",
        "SearchConditionExpression allows this operator only on Number (N) attributes;"
            + " operator: <, attribute: color, attribute type: S");
    conditionFails(
        SCOPED,
        "tenant = :n",
        "Type of 'tenant' attribute in SearchConditionExpression (N)"
            + " does not match type in search schema (S)");
  }

  @Test
  void likeAwsAnEmptyTableShowsItsBackfill() {
    server.post(REGION, "test-controls/like-aws", "{\"Habits\":\"statuses:slow\"}");
    VectorIndex index = table.index(ALL);
    sdk.createTable(table.request().tableName("slow").build());
    VectorTable slow = table.copy("slow", sdk).awaitActive();
    Patience.inTime(
        Duration.ofMillis(900),
        () -> {
          if (slow.awaitActive().describe().hasVectorIndexes()) {
            slow.drop(ALL);
            Patience.await("the index is gone", () -> !slow.describe().hasVectorIndexes());
          }
          return slow.awaitActive();
        },
        _ -> {
          slow.add(index);
          Patience.await(
              "the table is active", () -> slow.describe().tableStatusAsString().equals("ACTIVE"));
          IntStream.range(0, 20)
              .forEach(_ ->
                  assertEquals(true, slow.describe().vectorIndexes().getFirst().backfilling()));
        });
    slow.awaitActive();
  }
}
