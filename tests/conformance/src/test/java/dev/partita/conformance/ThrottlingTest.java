package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Tests {@code --capacity enforced} with partitions that take 10 write units and give 30 read units
 * a second. A request of many units passes and leaves a debt; the next one is refused.
 *
 * <p>Source: the answers of AWS to throttled requests, October 2026.
 */
class ThrottlingTest {
  private static final String PROVISIONED =
      "com.amazonaws.dynamodb.v20120810#ProvisionedThroughputExceededException";
  private static final String ON_DEMAND = "com.amazon.coral.availability#ThrottlingException";
  private static final String TABLE_UNITS =
      "The level of configured provisioned throughput for the table was exceeded. Consider"
          + " increasing your provisioning level with the UpdateTable API.";
  private static final String INDEX_UNITS =
      "The level of configured provisioned throughput for one or more global secondary indexes of"
          + " the table was exceeded. Consider increasing your provisioning level for the"
          + " under-provisioned global secondary indexes with the UpdateTable API";
  private static final String HOT_KEY =
      "Throughput exceeds the current capacity of your table or index. DynamoDB is automatically"
          + " scaling your table or index so please try again shortly. If exceptions persist, check"
          + " if you have a hot key: https://docs.aws.amazon.com/amazondynamodb/latest/"
          + "developerguide/bp-partition-key-design.html";
  private static final String HOT_INDEX =
      "Throughput exceeds the current capacity for one or more global secondary indexes. DynamoDB"
          + " is automatically scaling your index so please try again shortly.";
  private static final String MAXIMUM =
      "Throughput exceeds the maximum OnDemandThroughput configured on table or index";

  /** Costs 60 write units, or 15 read units. */
  private static final String LARGE = "x".repeat(60_000);

  /** Costs 381 write units: more than the burst of a table or index with one unit. */
  private static final String HUGE = "x".repeat(390_000);

  private static final String ON_DEMAND_MODE = "'BillingMode':'PAY_PER_REQUEST'";

  @TempDir private static Path directory;
  private static Server server;
  private static Admin admin;

  @BeforeAll
  static void start() {
    server =
        Server.start(
            directory, "--capacity", "enforced", "--partition-limit", "10", "--test-controls");
    admin = new Admin(server);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void reset() {
    admin.reset();
  }

  private static String units(int read, int write) {
    return "'ProvisionedThroughput':{'ReadCapacityUnits':%d,'WriteCapacityUnits':%d}"
        .formatted(read, write);
  }

  /** Creates a table with the key p and, unless {@code index} is null, the global index byG. */
  private static String table(String throughput, @Nullable String index) {
    String name = Tables.name();
    String attributes =
        "{'AttributeName':'p','AttributeType':'S'}"
            + (index == null ? "" : ",{'AttributeName':'g','AttributeType':'S'}");
    String indexes =
        index == null
            ? ""
            : ",'GlobalSecondaryIndexes':[{'IndexName':'byG','KeySchema':[{'AttributeName':'g',"
                + "'KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}"
                + index
                + "}]";
    answer(
        "CreateTable",
        "{'TableName':'%s','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],".formatted(name)
            + "'AttributeDefinitions':["
            + attributes
            + "],"
            + throughput
            + indexes
            + "}");
    Tables.awaitActive(server.sdk(), name);
    return name;
  }

  private static String answer(String operation, String body) {
    RawClient.Answer answer = server.raw().post(operation, body);
    assertEquals(200, answer.status(), answer.text());
    return answer.text();
  }

  private static String item(String p, String content) {
    return "{'p':{'S':'%s'},'g':{'S':'g'},'x':{'S':'%s'}}".formatted(p, content);
  }

  private static String put(String table, String content) {
    return "{'TableName':'%s','Item':%s}".formatted(table, item("a", content));
  }

  private static String get(String table) {
    return "{'TableName':'%s','ConsistentRead':true,'Key':{'p':{'S':'a'}}}".formatted(table);
  }

  private static String query(String table) {
    return ("{'TableName':'%s','IndexName':'byG','KeyConditionExpression':'g = :g',"
            + "'ExpressionAttributeValues':{':g':{'S':'g'}}}")
        .formatted(table);
  }

  /**
   * A cause of throttling.
   *
   * @param index members of the index; null for none
   * @param reason null if AWS gives none
   */
  record Cause(
      String name,
      String throughput,
      @Nullable String index,
      Access access,
      String type,
      String message,
      @Nullable String reason) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** What is done until it is refused. */
  enum Access {
    READ,
    READ_INDEX,
    WRITE
  }

  static Stream<Cause> causes() {
    return Stream.concat(causesIfProvisioned(), causesOnDemand());
  }

  private static Stream<Cause> causesIfProvisioned() {
    return Stream.of(
        new Cause(
            "the write units of a table",
            units(100, 1),
            null,
            Access.WRITE,
            PROVISIONED,
            TABLE_UNITS,
            "TableWriteProvisionedThroughputExceeded"),
        new Cause(
            "the read units of a table",
            units(1, 1_000),
            null,
            Access.READ,
            PROVISIONED,
            TABLE_UNITS,
            "TableReadProvisionedThroughputExceeded"),
        new Cause(
            "a hot partition of a provisioned table",
            units(100, 1_000),
            null,
            Access.WRITE,
            PROVISIONED,
            TABLE_UNITS,
            "TableWriteKeyRangeThroughputExceeded"),
        new Cause(
            "the read units of an index",
            units(100, 1_000),
            "," + units(1, 1_000),
            Access.READ_INDEX,
            PROVISIONED,
            TABLE_UNITS,
            "IndexReadProvisionedThroughputExceeded"),
        new Cause(
            "an index without write units",
            units(100, 1_000),
            "," + units(100, 1),
            Access.WRITE,
            PROVISIONED,
            INDEX_UNITS,
            "IndexWriteProvisionedThroughputExceeded"));
  }

  private static Stream<Cause> causesOnDemand() {
    return Stream.of(
        new Cause(
            "writes to a hot partition on demand",
            ON_DEMAND_MODE,
            null,
            Access.WRITE,
            ON_DEMAND,
            HOT_KEY,
            "TableWriteKeyRangeThroughputExceeded"),
        new Cause(
            "reads of a hot partition on demand",
            ON_DEMAND_MODE,
            null,
            Access.READ,
            ON_DEMAND,
            HOT_KEY,
            null),
        new Cause(
            "the most writes on demand",
            ON_DEMAND_MODE + ",'OnDemandThroughput':{'MaxWriteRequestUnits':1}",
            null,
            Access.WRITE,
            ON_DEMAND,
            MAXIMUM,
            "TableWriteMaxOnDemandThroughputExceeded"),
        new Cause(
            "the most reads on demand",
            ON_DEMAND_MODE + ",'OnDemandThroughput':{'MaxReadRequestUnits':1}",
            null,
            Access.READ,
            ON_DEMAND,
            MAXIMUM,
            "TableReadMaxOnDemandThroughputExceeded"));
  }

  @ParameterizedTest
  @MethodSource("causes")
  void aRequestIsRefusedUntilTheDebtIsRepaid(Cause cause) {
    String table = table(cause.throughput, cause.index);
    boolean hasBurst = cause.reason != null && cause.reason.contains("Provisioned");
    String content = hasBurst ? HUGE : LARGE;
    answer("PutItem", put(table, content));
    String operation =
        switch (cause.access) {
          case READ -> "GetItem";
          case READ_INDEX -> "Query";
          case WRITE -> "PutItem";
        };
    String request =
        switch (cause.access) {
          case READ -> get(table);
          case READ_INDEX -> query(table);
          case WRITE -> put(table, content + "changed"); // Otherwise the index stays as it is.
        };
    RawClient.Answer refused = server.raw().post(operation, request);
    for (int attempt = 0; refused.status() == 200 || (hasBurst && isHot(refused)); attempt++) {
      assertTrue(attempt < 100, "nothing is refused");
      if (refused.status() != 200) {
        // A small partition reaches its limit before the burst is spent.
        admin.control("shift-clock", "'By':'5s'");
      }
      refused = server.raw().post(operation, request);
    }
    String resource =
        "arn:aws:dynamodb:us-east-1:000000000000:table/"
            + table
            + (cause.reason != null && cause.reason.startsWith("Index") ? "/index/byG" : "");
    String member = cause.type.equals(PROVISIONED) ? "ThrottlingReasons" : "throttlingReasons";
    String reasons =
        cause.reason == null
            ? ""
            : ",'%s':[{'reason':'%s','resource':'%s'}]".formatted(member, cause.reason, resource);
    assertEquals(400, refused.status());
    assertEquals(
        "{'__type':'%s','message':'%s'%s}"
            .formatted(cause.type, cause.message, reasons)
            .replace('\'', '"'),
        refused.text());
    admin.control("shift-clock", "'By':'10m'");
    answer(operation, request);
  }

  private static boolean isHot(RawClient.Answer refused) {
    return refused.text().contains("KeyRangeThroughputExceeded");
  }

  @Test
  void aNewTableHasItsBurstAndAllItsPartitions() {
    String small = table(units(1, 1), null);
    for (int put = 0; put < 8; put++) {
      answer("PutItem", put(small, "x"));
    }
    // A Scan costs one unit in each partition.
    String scanned =
        answer(
            "Scan",
            "{'TableName':'%s','ConsistentRead':true,'ReturnConsumedCapacity':'TOTAL'}"
                .formatted(table(units(30, 200), null)));
    assertTrue(scanned.contains("\"CapacityUnits\":21.0"), scanned);
  }

  /** AWS refuses a base write as a whole when one partition of an index is hot. */
  @Test
  void aHotIndexHoldsUpItsTable() {
    String table = table(ON_DEMAND_MODE, "");
    answer("PutItem", put(table, LARGE));
    RawClient.Answer refused =
        server
            .raw()
            .post("PutItem", "{'TableName':'%s','Item':%s}".formatted(table, item("b", "x")));
    assertEquals(400, refused.status(), refused.text());
    assertTrue(refused.text().contains(HOT_INDEX), refused.text());
    assertTrue(refused.text().contains("IndexWriteKeyRangeThroughputExceeded"), refused.text());
    answer("PutItem", "{'TableName':'%s','Item':{'p':{'S':'b'}}}".formatted(table));
  }

  private static String batch(String table, List<String> keys) {
    return "{'RequestItems':{'%s':[%s]}}"
        .formatted(
            table,
            String.join(
                ",",
                keys.stream()
                    .map(key -> "{'PutRequest':{'Item':{'p':{'S':'%s'}}}}".formatted(key))
                    .toList()));
  }

  private static String batchOfKeys(String table, List<String> keys) {
    return "{'RequestItems':{'%s':{'ConsistentRead':true,'Keys':[%s]}}}"
        .formatted(
            table, String.join(",", keys.stream().map("{'p':{'S':'%s'}}"::formatted).toList()));
  }

  @Test
  void aBatchDoesWhatCoolPartitionsTake() {
    String table = table(ON_DEMAND_MODE, null);
    answer("PutItem", put(table, LARGE));
    List<String> keys = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
    String written = answer("BatchWriteItem", batch(table, keys));
    int left = written.split("PutRequest", -1).length - 1;
    assertTrue(left > 0 && left < 20, written);
    RawClient.Answer refused = server.raw().post("BatchWriteItem", batch(table, List.of("a")));
    assertTrue(refused.text().contains("TableWriteKeyRangeThroughputExceeded"), refused.text());

    for (int read = 0; read < 5; read++) {
      server.raw().post("GetItem", get(table));
    }
    String found = answer("BatchGetItem", batchOfKeys(table, keys));
    String unprocessed = found.substring(found.indexOf("UnprocessedKeys"));
    int unread = unprocessed.split("\"p\"", -1).length - 1;
    assertTrue(unread > 0 && unread < 20, found);
    refused = server.raw().post("BatchGetItem", batchOfKeys(table, List.of("a")));
    assertEquals(400, refused.status());
    assertTrue(refused.text().contains(HOT_KEY), refused.text());
  }

  private static String transaction(String table, String... keys) {
    return "{'TransactItems':[%s]}"
        .formatted(
            String.join(
                ",",
                Stream.of(keys)
                    .map(key ->
                        "{'Put':{'TableName':'%s','Item':{'p':{'S':'%s'}}}}".formatted(table, key))
                    .toList()));
  }

  @Test
  void aCancelledTransactionIsCharged() {
    String table = table(units(100, 1), null);
    String failing =
        "{'Delete':{'TableName':'"
            + table
            + "','Key':{'p':{'S':'b'}},'ConditionExpression':'attribute_exists(p)'}}";
    String request = "{'TransactItems':[{'Put':" + put(table, HUGE) + "}," + failing + "]}";
    RawClient.Answer cancelled = server.raw().post("TransactWriteItems", request);
    assertTrue(cancelled.text().contains("ConditionalCheckFailed"), cancelled.text());
    RawClient.Answer next = server.raw().post("PutItem", put(table, "x"));
    assertTrue(next.text().contains(PROVISIONED), next.text());
  }

  @Test
  void aTransactionOfOneItemIsRefusedAndALargerOneIsCancelled() {
    String table = table(units(100, 1), null);
    answer("PutItem", put(table, HUGE));
    RawClient.Answer one = server.raw().post("TransactWriteItems", transaction(table, "b"));
    assertTrue(one.text().contains(PROVISIONED), one.text());
    RawClient.Answer two = server.raw().post("TransactWriteItems", transaction(table, "b", "c"));
    assertTrue(two.text().contains("TransactionCanceledException"), two.text());
    assertTrue(two.text().contains("\"Code\":\"ProvisionedThroughputExceeded\""), two.text());
  }

  @Test
  void aStatementOfABatchHasItsOwnError() {
    String table = table(units(100, 1), null);
    answer("PutItem", put(table, HUGE));
    String answer =
        answer(
            "BatchExecuteStatement",
            "{'Statements':[{'Statement':'INSERT INTO \\\"%s\\\" VALUE {`p`:`b`}'}]}"
                .formatted(table)
                .replace("`", "\\u0027"));
    assertTrue(answer.contains("\"Code\":\"ProvisionedThroughputExceeded\""), answer);
  }

  /** A page that has begun is read to its end, and paid for later. */
  @Test
  void aScanFinishesItsPage() {
    String table = table(ON_DEMAND_MODE + ",'OnDemandThroughput':{'MaxReadRequestUnits':1}", null);
    answer("BatchWriteItem", batch(table, List.of("a", "b", "c", "d", "e", "f")));
    String scan = "{'TableName':'%s','ConsistentRead':true}".formatted(table);
    assertTrue(answer("Scan", scan).contains("\"Count\":6"));
    assertEquals(400, server.raw().post("Scan", scan).status());
  }

  @Test
  void limitsAreOnlyObservedForATableWhereATestSaysSo() {
    String table = table(units(1, 1), null);
    answer("PutItem", put(table, HUGE));
    assertEquals(400, server.raw().post("PutItem", put(table, "x")).status());
    admin.control("capacity", "'TableName':'%s','Limits':'observed'".formatted(table));
    answer("PutItem", put(table, "x"));
    admin.control("capacity", "'TableName':'%s','Limits':'usual'".formatted(table));
    assertEquals(400, server.raw().post("PutItem", put(table, "x")).status());
  }

  /** More units for the table repay its debt faster. */
  @Test
  void newThroughputCountsAtOnce() {
    String table = table(units(1, 1), null);
    answer("PutItem", put(table, HUGE));
    admin.control("shift-clock", "'By':'40s'"); // Repays only the partition's debt.
    assertEquals(400, server.raw().post("PutItem", put(table, "x")).status());
    answer("UpdateTable", "{'TableName':'%s',%s}".formatted(table, units(1, 1_000)));
    Patience.await(
        "the debt is repaid", () -> server.raw().post("PutItem", put(table, "x")).status() == 200);
  }

  @Test
  void theSdkRepeatsWhatWasThrottled() {
    String table = table(units(100, 1), null);
    AtomicInteger throttled = new AtomicInteger();
    ExecutionInterceptor repayDebt =
        new ExecutionInterceptor() {
          @Override
          public void afterTransmission(
              Context.AfterTransmission attempt, ExecutionAttributes all) {
            if (attempt.httpResponse().statusCode() == 400) {
              throttled.incrementAndGet();
              admin.control("shift-clock", "'By':'10m'");
            }
          }
        };
    int puts = 0;
    try (DynamoDbClient patient = SdkClients.asShipped(server.address(), repayDebt)) {
      while (throttled.get() == 0 && puts < 100) {
        var item = Values.item("p", Values.string("item " + puts++), "x", Values.string(LARGE));
        patient.putItem(r -> r.tableName(table).item(item));
      }
    }
    assertTrue(throttled.get() > 0, "nothing was throttled");
    assertEquals(puts, server.sdk().describeTable(r -> r.tableName(table)).table().itemCount());
  }
}
