package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetRecordsResponse;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.LimitExceededException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Tests {@code --like-aws}, which imitates AWS's behaviour: see docs/use/testing.md. */
class LikeAwsTest {
  private static final int BATCH_SIZE = 10;

  @TempDir private static Path directory;
  private static Server server;
  private static DynamoDbClient client;

  @BeforeAll
  static void start() {
    server = Server.start(directory, "--like-aws", "--test-controls");
    client = server.sdk();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Map<String, AttributeValue> item(int number) {
    return Values.item("p", Values.string("key"), "n", Values.number(number));
  }

  @Test
  void tablesTakeTheirTime() {
    Patience.await(
        "a table that is not there yet",
        () -> {
          String table = Tables.name();
          client.createTable(Tables.request(table, ScalarAttributeType.S).build());
          boolean isMissing = isMissing(table);
          Tables.awaitActive(client, table);
          client.putItem(r -> r.tableName(table).item(item(0)));
          return isMissing;
        });
  }

  private static boolean isMissing(String table) {
    try {
      client.putItem(r -> r.tableName(table).item(item(0)));
      return false;
    } catch (ResourceNotFoundException notYet) {
      return true;
    }
  }

  @Test
  void someEventuallyConsistentReadsAreStaleAndNoOthers() {
    String table = Tables.withPartitionKey(client);
    int[] rounds = {0};
    Patience.await(
        "a stale read",
        () -> {
          int number = ++rounds[0];
          client.putItem(r -> r.tableName(table).item(item(number)));
          Map<String, AttributeValue> found = read(table, false);
          assertEquals(item(number), read(table, true));
          return !found.equals(item(number));
        });
    Patience.await("the present", () -> read(table, false).equals(item(rounds[0])));
  }

  private static Map<String, AttributeValue> read(String table, boolean consistent) {
    return client
        .getItem(r ->
            r.tableName(table)
                .key(Values.item("p", Values.string("key")))
                .consistentRead(consistent))
        .item();
  }

  @Test
  void batchesComeBackInPartAndAreDoneWhenTheyAreSentAgain() {
    String table = Tables.withPartitionKey(client);
    List<WriteRequest> writes = new ArrayList<>();
    List<Map<String, AttributeValue>> keys = new ArrayList<>();
    for (int number = 0; number < BATCH_SIZE; number++) {
      Map<String, AttributeValue> key = Values.item("p", Values.string("k" + number));
      keys.add(key);
      writes.add(WriteRequest.builder().putRequest(put -> put.item(key)).build());
    }
    Patience.await(
        "a write in part",
        () -> {
          var left = client.batchWriteItem(r -> r.requestItems(Map.of(table, writes)));
          boolean isPartial = left.hasUnprocessedItems() && !left.unprocessedItems().isEmpty();
          while (!left.unprocessedItems().isEmpty()) {
            var again = left.unprocessedItems();
            left = client.batchWriteItem(r -> r.requestItems(again));
          }
          return isPartial;
        });
    Patience.await(
        "a read in part",
        () -> {
          int found = 0;
          int reads = 0;
          Map<String, KeysAndAttributes> next =
              Map.of(table, KeysAndAttributes.builder().keys(keys).consistentRead(true).build());
          while (!next.isEmpty()) {
            Map<String, KeysAndAttributes> requested = next;
            var answer = client.batchGetItem(r -> r.requestItems(requested));
            found += answer.responses().getOrDefault(table, List.of()).size();
            next = answer.unprocessedKeys();
            reads++;
          }
          assertEquals(BATCH_SIZE, found);
          return reads > 1;
        });
  }

  private static void control(String name, String body) {
    RawClient.Answer answer = server.raw().postToAdmin("test-controls/" + name, body);
    assertEquals(200, answer.status(), answer::text);
  }

  /** The empty pages before the only record of a stream. */
  private static int emptyPages(DynamoDbStreamsClient streams, String arn, String shard) {
    String iterator =
        streams
            .getShardIterator(r ->
                r.streamArn(arn).shardId(shard).shardIteratorType(ShardIteratorType.TRIM_HORIZON))
            .shardIterator();
    for (int pages = 0; pages < 10; pages++) {
      String current = iterator;
      GetRecordsResponse page = streams.getRecords(r -> r.shardIterator(current));
      if (!page.records().isEmpty()) {
        assertEquals(
            List.of(item(0)), page.records().stream().map(r -> r.dynamodb().newImage()).toList());
        return pages;
      }
      iterator = page.nextShardIterator();
    }
    return -1;
  }

  private static int throttledListings(DynamoDbStreamsClient streams, String arn) {
    int throttled = 0;
    for (int call = 0; call < 40; call++) {
      try {
        streams.describeStream(r -> r.streamArn(arn));
      } catch (LimitExceededException refused) {
        throttled++;
      }
    }
    return throttled;
  }

  @Test
  void streamsHaveEmptyPagesAndThrottledListingsOnlyIfNamed() {
    String table = Tables.name();
    client.createTable(
        Tables.request(table, ScalarAttributeType.S)
            .streamSpecification(
                s -> s.streamEnabled(true).streamViewType(StreamViewType.NEW_IMAGE))
            .build());
    Tables.awaitActive(client, table);
    client.putItem(r -> r.tableName(table).item(item(0)));
    String arn = client.describeTable(r -> r.tableName(table)).table().latestStreamArn();
    try (DynamoDbStreamsClient streams = SdkClients.streams(server.address())) {
      String shard =
          streams.describeStream(r -> r.streamArn(arn)).streamDescription().shards().stream()
              .map(each -> each.shardId())
              .filter(id -> emptyPages(streams, arn, id) == 0)
              .findAny()
              .orElseThrow();
      control("like-aws", "{'Habits':'all,streams:another'}");
      assertEquals(0, emptyPages(streams, arn, shard));
      assertEquals(0, throttledListings(streams, arn));

      control("like-aws", "{'Habits':'streams:" + table + "'}");
      Set<Integer> runs = new TreeSet<>();
      for (int round = 0; round < 30; round++) {
        runs.add(emptyPages(streams, arn, shard));
      }
      assertEquals(Set.of(1, 2, 3, 4, 5), runs);
      int throttled = throttledListings(streams, arn);
      assertTrue(throttled > 0 && throttled < 20, throttled + " of 40");
    } finally {
      control("reset", "{}");
    }
  }

  @Test
  void aWriteIsAnsweredBeforeItsIndexHasIt() {
    String table = Tables.withGlobalIndex(client);
    int[] rounds = {0};
    Patience.await(
        "an index that lags",
        () -> {
          String group = "g" + ++rounds[0];
          client.putItem(r ->
              r.tableName(table)
                  .item(Values.item("p", Values.string(group), "g", Values.string(group))));
          boolean isLate = Tables.foundByG(client, table, group).isEmpty();
          Patience.await("the row", () -> !Tables.foundByG(client, table, group).isEmpty());
          return isLate;
        });
  }
}
