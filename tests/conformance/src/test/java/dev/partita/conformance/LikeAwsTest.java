package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Tests {@code --like-aws}, which imitates AWS's behaviour: see docs/use/testing.md. */
class LikeAwsTest {
  private static final int BATCH_SIZE = 10;

  @TempDir private static Path directory;
  private static Server server;
  private static DynamoDbClient client;

  @BeforeAll
  static void start() {
    server = Server.start(directory, "--like-aws");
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
