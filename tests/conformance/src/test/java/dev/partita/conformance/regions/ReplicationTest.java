package dev.partita.conformance.regions;

import static dev.partita.conformance.regions.ReplicatedTable.awaitNextMillisecond;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.Datapoint;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.GetMetricStatisticsRequest;
import software.amazon.awssdk.services.cloudwatch.model.Statistic;

/** The items of global tables, over three regions of one server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplicationTest {
  private static final String US = "us-east-1";
  private static final String EU = "eu-west-1";
  private static final String AP = "ap-south-1";
  private static final String[] ALL = {US, EU, AP};

  private final TestRegions regions = TestRegions.start(ALL);

  @AfterEach
  void heal() {
    regions.heal();
  }

  @AfterAll
  void stop() {
    regions.close();
  }

  @Test
  void everyKeyEndsWithItsLastWriteDespiteLinkFaultsAndSplits() {
    ReplicatedTable table = ReplicatedTable.create(regions, "random", ALL);
    Random random = new Random(Seeds.next("ReplicationTest"));
    Map<String, String> expected = new TreeMap<>();
    for (int step = 0; step < Integer.getInteger("partita.regions.writes", 300); step++) {
      int own = random.nextInt(ALL.length);
      String region = ALL[own];
      String other = ALL[(own + 1 + random.nextInt(2)) % ALL.length];
      switch (random.nextInt(40)) {
        case 0 -> regions.cut(region, other);
        case 1 -> regions.pause(region, other);
        case 2 -> regions.delay(region, other, 1 + random.nextInt(50));
        case 3, 4, 5 -> regions.restore(region, other);
        default -> {}
      }
      if (step == 100 || step == 200) {
        regions.post(region, "test-controls/split-partitions", "{\"TableName\":\"random\"}");
      }
      String key = "k" + random.nextInt(50);
      // Few values, so that many writes change nothing in their own region.
      String value = "v" + random.nextInt(3);
      awaitNextMillisecond();
      expected.put(key, value);
      switch (random.nextInt(3)) {
        case 0 -> table.put(region, key, value);
        case 1 ->
            table.call(
                region,
                "UpdateItem",
                "'Key':{'pk':{'S':'%s'}},'UpdateExpression':'SET v = :v',".formatted(key)
                    + "'ExpressionAttributeValues':{':v':{'S':'%s'}}".formatted(value));
        default -> {
          table.delete(region, key);
          expected.remove(key);
        }
      }
    }
    regions.heal();
    table.assertConverges(expected, ALL);
  }

  @Test
  void streamsShowEachAppliedChangeOnceAndNoLoser() {
    ReplicatedTable table = ReplicatedTable.create(regions, "streamed", US, EU);
    regions.delay(EU, US, 20);
    table.put(US, "a", "1");
    table.put(US, "a", "2");
    table.put(US, "a", "2");
    table.assertConverges(Map.of("a", "2"), US, EU);
    regions.pause(US, EU);
    regions.cut(EU, US);
    // A condition sees only the local replica, so both writes succeed.
    String replacement =
        "'Item':{'pk':{'S':'a'},'v':{'S':'%s'}},'ConditionExpression':'v = :v',"
            + "'ExpressionAttributeValues':{':v':{'S':'2'}}";
    table.call(US, "PutItem", replacement.formatted("loser"));
    awaitNextMillisecond();
    table.call(EU, "PutItem", replacement.formatted("winner"));
    regions.heal();
    table.assertConverges(Map.of("a", "winner"), US, EU);
    assertEquals(List.of("1", "2", "loser", "winner"), streamedValues(table, US));
    assertEquals(List.of("1", "2", "winner"), streamedValues(table, EU));
    table.awaitStatus(US, EU, "Conflicts", "1");
    assertEquals(0, table.status(EU, US).path("Conflicts").asInt());
  }

  private List<String> streamedValues(ReplicatedTable table, String region) {
    String arn = table.describe(region).path("LatestStreamArn").asText();
    return regions.records(region, arn).stream()
        .map(record -> record.dynamodb().newImage().get("v").s())
        .toList();
  }

  @Test
  void aTransactionOfLargeItemsArrivesWholeAndACancelledOneNever() {
    ReplicatedTable table = ReplicatedTable.create(regions, "transacted", US, EU);
    String large = "x".repeat(409_600 - "pkv".length() - 2);
    Map<String, String> expected =
        IntStream.range(0, 9).boxed().collect(Collectors.toMap(key -> "k" + key, _ -> large));
    assertEquals("{}", transact(US, expected).toString());
    JsonNode cancelled = transact(US, Map.of("new", "never", "k0", "no"));
    assertTrue(cancelled.path("__type").asText().endsWith("TransactionCanceledException"));
    table.assertConverges(expected, US, EU);
    assertALockDelaysNoOtherTable(table);
  }

  private void assertALockDelaysNoOtherTable(ReplicatedTable table) {
    ReplicatedTable other = ReplicatedTable.create(regions, "unlocked", US, EU);
    String name = "{\"TableName\":\"transacted\"}";
    regions.post(EU, "test-controls/hold-transactions", name);
    CompletableFuture<JsonNode> held =
        CompletableFuture.supplyAsync(
            () -> transact(EU, Map.of("locked", "eu", "pending", "eu")),
            Thread.ofPlatform()::start);
    try {
      regions.awaitHeldTransaction(EU);
      table.put(US, "locked", "us");
      other.put(US, "free", "1");
      other.awaitItems(Map.of("free", "1"), EU);
      assertFalse(table.items(EU).containsKey("locked"));
      assertFalse(table.items(US).containsKey("pending"));
    } finally {
      regions.post(EU, "test-controls/release-transactions", name);
    }
    assertEquals("{}", held.join().toString());
    Patience.await("the replicas are equal", () -> table.items(US).equals(table.items(EU)));
    assertEquals("eu", table.items(US).get("pending"));
  }

  private JsonNode transact(String region, Map<String, String> items) {
    String condition = "attribute_not_exists(pk)";
    String puts =
        items.entrySet().stream()
            .map(item ->
                "{'Put':{'TableName':'transacted','ConditionExpression':'%s',".formatted(condition)
                    + "'Item':{'pk':{'S':'%s'},'v':{'S':'%s'}}}}"
                        .formatted(item.getKey(), item.getValue()))
            .collect(Collectors.joining(",", "{'TransactItems':[", "]}"));
    return regions.call(region, "TransactWriteItems", puts.replace('\'', '"'));
  }

  @Test
  void aRegionJoinsUnderLoadWhileTheOlderOnesAreCutApart() {
    ReplicatedTable table = ReplicatedTable.regional(regions, "joined", US, "by-value");
    Map<String, String> expected = new ConcurrentHashMap<>();
    preload(table, Integer.getInteger("partita.regions.items", 1_000), expected);
    table.addReplica(US, EU);
    table.awaitActive(US, EU);
    regions.cut(EU, US);
    table.put(EU, "only in the cut region", "1");
    table.delete(EU, "old0");
    expected.put("only in the cut region", "1");
    expected.remove("old0");
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> {
              for (int turn = 0; !isDone.get(); turn++) {
                table.put(turn % 2 == 0 ? US : EU, "new" + turn % 1_000, "v" + turn);
                expected.put("new" + turn % 1_000, "v" + turn);
              }
            },
            Thread.ofPlatform()::start);
    try {
      table.addReplica(US, AP);
      table.awaitStatus(US, AP, "State", "WAITING");
      regions.cut(US, EU);
      table.awaitStatus(US, EU, "State", "FAILING");
      assertEquals("CREATING", table.describe(AP).path("TableStatus").asText("CREATING"));
      regions.heal();
      table.awaitActive(AP);
      Map<String, String> indexed = table.scan(AP, "'IndexName':'by-value'");
      assertEquals(earlier(expected), earlier(indexed));
    } finally {
      isDone.set(true);
      load.join();
    }
    table.assertConverges(expected, ALL);
  }

  private static Map<String, String> earlier(Map<String, String> items) {
    Map<String, String> earlier = new TreeMap<>(items);
    earlier.keySet().removeIf(key -> key.startsWith("new"));
    return earlier;
  }

  private void preload(ReplicatedTable table, int count, Map<String, String> expected) {
    for (int first = 0; first < count; first += 25) {
      List<String> puts = new ArrayList<>();
      for (int key = first; key < Math.min(count, first + 25); key++) {
        expected.put("old" + key, "v" + key);
        puts.add(
            "{'PutRequest':{'Item':{'pk':{'S':'old%d'},'v':{'S':'v%d'}}}}".formatted(key, key));
      }
      String request = "{'RequestItems':{'" + table.name() + "':" + puts + "}}";
      JsonNode response = regions.call(US, "BatchWriteItem", request.replace('\'', '"'));
      assertEquals("{\"UnprocessedItems\":{}}", response.toString());
    }
  }

  @Test
  void survivorsShareWhatALostRegionSentToOnlyOneOfThem() {
    ReplicatedTable table = ReplicatedTable.create(regions, "survived", ALL);
    table.put(AP, "deleted", "1");
    table.awaitItems(Map.of("deleted", "1"), ALL);
    regions.cut(AP, US);
    table.delete(AP, "deleted");
    table.put(AP, "last", "1");
    table.awaitItems(Map.of("last", "1"), EU);
    String removal = "{\"Region\":\"" + AP + "\",\"TableName\":\"survived\"}";
    assertRefused("status 409", "is reachable", () -> regions.post(US, "regions/remove", removal));
    regions.isolate(AP);
    table.put(AP, "lost", "1");
    regions.post(US, "regions/remove", removal);
    table.awaitItems(Map.of("last", "1"), US);
    assertEquals(1, table.status(EU, US).path("Resyncs").asInt());
    regions.heal();
    table.assertConverges(Map.of("last", "1"), US, EU);
  }

  @Test
  void aPausedLinkDelaysNoOtherAndShowsInStatusAndMetrics() {
    ReplicatedTable table = ReplicatedTable.create(regions, "observed", ALL);
    table.assertConverges(Map.of(), ALL);
    regions.pause(US, EU);
    Map<String, String> expected = Map.of("a", "1", "b", "1", "c", "1");
    expected.forEach((key, value) -> table.put(US, key, value));
    table.awaitItems(expected, AP);
    assertEquals(Map.of(), table.items(EU));
    table.awaitStatus(US, EU, "BacklogChanges", "3");
    Patience.await("lag", () -> table.status(US, EU).path("LagMillis").asLong() >= 100);
    String labels = "{table=\"observed\",from=\"us-east-1\",to=\"eu-west-1\"} ";
    String metrics = regions.get(US, "metrics");
    assertTrue(metrics.contains("partita_replication_backlog_changes" + labels + "3\n"), metrics);
    regions.heal();
    table.awaitStatus(US, EU, "LagMillis", "0");
    Patience.await("three latencies", () -> samples(EU) == 3);
    assertTrue(latencies(EU).stream().anyMatch(point -> point.maximum() >= 100));
    assertEquals("Milliseconds", latencies(EU).getFirst().unitAsString());
  }

  private long samples(String receiver) {
    return latencies(receiver).stream().mapToLong(point -> point.sampleCount().longValue()).sum();
  }

  private List<Datapoint> latencies(String receiver) {
    try (CloudWatchClient client = regions.build(CloudWatchClient.builder(), US)) {
      return client
          .getMetricStatistics(
              GetMetricStatisticsRequest.builder()
                  .namespace("AWS/DynamoDB")
                  .metricName("ReplicationLatency")
                  .dimensions(
                      Dimension.builder().name("TableName").value("observed").build(),
                      Dimension.builder().name("ReceivingRegion").value(receiver).build())
                  .startTime(Instant.now().minusSeconds(3_600))
                  .endTime(Instant.now().plusSeconds(120))
                  .period(60)
                  .statistics(Statistic.SAMPLE_COUNT, Statistic.MAXIMUM)
                  .build())
          .datapoints();
    }
  }

  @Test
  void verifyRefusesWhatItCannotCompare() {
    ReplicatedTable regional = ReplicatedTable.regional(regions, "regional", US, "");
    assertRefused("status 404", "has no global table regional", () -> regional.verify(US));
    assertRefused(
        "status 400",
        "From must be",
        () -> regions.post(US, "regions/verify", "{\"TableName\":\"regional\",\"From\":\"zz\"}"));
    regional.addReplica(US, EU);
    regional.awaitActive(US, EU);
    regions.cut(US, EU);
    assertRefused("status 503", EU, () -> regional.verify(US));
  }

  private static void assertRefused(String status, String text, Runnable request) {
    String message = assertThrows(IllegalStateException.class, request::run).getMessage();
    assertTrue(message.startsWith(status) && message.contains(text), message);
  }
}
