package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.junit.TestControls.Failure;
import dev.partita.junit.TestControls.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactionConflictException;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

@PartitaTest(init = "src/test/resources/orders")
class PartitaExtensionTest {
  private static final String ORDERS = "Orders";

  @BeforeAll
  static void useUnbundledServer() {
    ServerClassPath.use();
  }

  @RepeatedTest(3)
  void eachTestStartsFromTheFixtures(DynamoDbClient client, Partita partita) {
    assertEquals(List.of("o-1"), ids(client, false));
    put(client, "o-2");
    partita.controls().fail(ORDERS, Failure.CONFLICT, 100);
    assertThrows(TransactionConflictException.class, () -> put(client, "o-3"));
  }

  @Test
  @SuppressWarnings("unchecked") // The SDK's varargs of consumers.
  @PartitaTest(options = {"--region", "eu-west-1"})
  void theNearestAnnotationApplies(DynamoDbClient client) {
    assertEquals(List.of(), client.listTables().tableNames());
    String arn =
        client
            .createTable(t ->
                t.tableName(ORDERS)
                    .billingMode("PAY_PER_REQUEST")
                    .keySchema(k -> k.attributeName("id").keyType("HASH"))
                    .attributeDefinitions(a -> a.attributeName("id").attributeType("S")))
            .tableDescription()
            .tableArn();
    assertTrue(arn.contains(":eu-west-1:"), arn);
  }

  @Nested
  class Controls {
    @Test
    void holdReadsAndIndexes(DynamoDbClient client, TestControls controls) throws Exception {
      controls.holdReads();
      controls.holdIndexes(ORDERS);
      put(client, "o-2");
      assertEquals(List.of("o-1"), ids(client, false));
      assertEquals(List.of("o-1", "o-2"), ids(client, true));
      assertEquals(0, indexed(client));
      controls.releaseReads();
      controls.releaseIndexes(ORDERS);
      assertEquals(List.of("o-1", "o-2"), ids(client, false));
      while (indexed(client) == 0) {
        Thread.sleep(10);
      }
      controls.delayReads(Duration.ofSeconds(30));
      controls.delayIndexes(ORDERS, Duration.ofSeconds(30));
      controls.reset();
      put(client, "o-3");
      assertEquals(3, ids(client, false).size());
    }

    @Test
    void holdTransactions(DynamoDbClient client, TestControls controls) throws Exception {
      controls.holdTransactions(ORDERS);
      TransactWriteItem write =
          TransactWriteItem.builder().put(p -> p.tableName(ORDERS).item(item("o-2"))).build();
      CompletableFuture<?> transaction =
          CompletableFuture.runAsync(() -> client.transactWriteItems(t -> t.transactItems(write)));
      while (controls.heldTransactions() == 0) {
        Thread.sleep(10);
      }
      assertThrows(TransactionConflictException.class, () -> put(client, "o-2"));
      controls.releaseTransactions(ORDERS);
      transaction.get();
      assertEquals(List.of("o-1", "o-2"), ids(client, true));
    }

    @Test
    void expireAndSplit(DynamoDbClient client, DynamoDbStreamsClient streams, TestControls controls)
        throws Exception {
      client.updateTimeToLive(t ->
          t.tableName(ORDERS).timeToLiveSpecification(s -> s.enabled(true).attributeName("x")));
      while (client
              .describeTimeToLive(t -> t.tableName(ORDERS))
              .timeToLiveDescription()
              .timeToLiveStatus()
          != TimeToLiveStatus.ENABLED) {
        Thread.sleep(10);
      }
      AttributeValue expiry = AttributeValue.fromN("" + (Instant.now().getEpochSecond() + 3600));
      client.putItem(
          p -> p.tableName(ORDERS).item(Map.of("id", AttributeValue.fromS("o-2"), "x", expiry)));
      assertEquals(0, controls.expireNow(ORDERS));
      controls.shiftClock(Duration.ofHours(2));
      controls.expireNow(ORDERS);
      assertEquals(List.of("o-1"), ids(client, true));

      assertEquals(4, controls.rollShards(ORDERS));
      assertEquals(4, controls.splitPartitions(ORDERS));
      assertEquals(1, streams.listStreams().streams().size());
    }

    @Test
    void failOneOperationAndReportRefusals(DynamoDbClient client, TestControls controls) {
      controls.capacity(ORDERS, Limits.OBSERVED);
      controls.likeAws("false");
      controls.fail(ORDERS, "PutItem", Failure.CONFLICT, 1);
      client.deleteItem(d -> d.tableName(ORDERS).key(Map.of("id", AttributeValue.fromS("o-1"))));
      assertThrows(DynamoDbException.class, () -> put(client, "o-2"));
      Exception refused =
          assertThrows(IllegalArgumentException.class, () -> controls.rollShards("No & such"));
      assertTrue(refused.getMessage().contains("No & such"), refused.getMessage());
    }
  }

  private static Map<String, AttributeValue> item(String id) {
    return Map.of("id", AttributeValue.fromS(id), "customer", AttributeValue.fromS("c"));
  }

  private static void put(DynamoDbClient client, String id) {
    client.putItem(p -> p.tableName(ORDERS).item(item(id)));
  }

  private static int indexed(DynamoDbClient client) {
    return client.scan(s -> s.tableName(ORDERS).indexName("byCustomer")).count();
  }

  private static List<String> ids(DynamoDbClient client, boolean consistent) {
    return client.scan(s -> s.tableName(ORDERS).consistentRead(consistent)).items().stream()
        .map(item -> item.get("id").s())
        .sorted()
        .toList();
  }
}
