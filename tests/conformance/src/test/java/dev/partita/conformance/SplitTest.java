package dev.partita.conformance;

import static dev.partita.conformance.Values.item;
import static dev.partita.conformance.Values.number;
import static dev.partita.conformance.Values.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Tests that clients notice nothing when partitions are split, except for shards of streams. */
@ParameterizedClass(name = "{0} groups")
@ValueSource(ints = {1, 3})
@ExtendWith(SharedServer.class)
class SplitTest extends TestControlsFixture {
  private static final int WRITERS = 4;
  private static final int ITEMS = 25;

  SplitTest(int groups, SharedServer.OfGroups servers, Server plain) {
    super(groups, servers, plain);
  }

  /** Changes its own items again and again, and reads each of them after its change. */
  private long write(String table, String writer, AtomicBoolean isOver) {
    long round = 0;
    for (; !isOver.get() || round == 0; round++) {
      for (int number = 0; number < ITEMS; number++) {
        Map<String, AttributeValue> key = key(writer + number % 5, number);
        Map<String, AttributeValue> item = item("x", number(round), "y", string(writer + round));
        item.putAll(key);
        if (number % 2 == 0) {
          client.putItem(r -> r.tableName(table).item(item));
        } else {
          TransactWriteItem put =
              TransactWriteItem.builder().put(one -> one.tableName(table).item(item)).build();
          client.transactWriteItems(r -> r.transactItems(put));
        }
        assertEquals(
            item, client.getItem(r -> r.tableName(table).key(key).consistentRead(true)).item());
      }
      String p = writer + "1";
      assertEquals(
          ITEMS / 5,
          client
              .query(r ->
                  r.tableName(table)
                      .consistentRead(true)
                      .keyConditionExpression("p = :p")
                      .expressionAttributeValues(Map.of(":p", string(p))))
              .count());
    }
    return round;
  }

  private int countAll(String table) {
    int count = 0;
    Map<String, AttributeValue> start = Map.of();
    do {
      Map<String, AttributeValue> from = start;
      ScanResponse page =
          client.scan(r ->
              r.tableName(table)
                  .consistentRead(true)
                  .limit(7)
                  .exclusiveStartKey(from.isEmpty() ? null : from));
      count += page.count();
      start = page.hasLastEvaluatedKey() ? page.lastEvaluatedKey() : Map.of();
    } while (!start.isEmpty());
    return count;
  }

  @Test
  void aTableIsUsedWhileItsPartitionsAreSplit()
      throws ExecutionException, InterruptedException, TimeoutException {
    String table = indexed();
    AtomicBoolean isOver = new AtomicBoolean();
    List<Future<Long>> writers = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
      for (int writer = 0; writer < WRITERS; writer++) {
        String name = "w" + writer + "-";
        writers.add(threads.submit(() -> write(table, name, isOver)));
      }
      try {
        for (int partitions = 4; partitions <= 16; partitions *= 2) {
          assertEquals(
              "{\"SplitPartitions\":" + partitions + "}",
              admin
                  .post("test-controls/split-partitions", "{'TableName':'" + table + "'}")
                  .text()
                  .replaceAll("\\s", ""));
        }
      } finally {
        isOver.set(true);
      }
      for (int writer = 0; writer < WRITERS; writer++) {
        long last = writers.get(writer).get(Patience.MAX.toSeconds(), TimeUnit.SECONDS) - 1;
        String y = "w" + writer + "-" + last;
        assertEquals(ITEMS, query(table, "byY", "y = :v", y).count());
      }
    }
    assertEquals(WRITERS * ITEMS, countAll(table));
    assertTrue(shards(table) >= 4 + 8 + 16 + 32, "each partition has a shard");
    String report = admin.post("check-index", "{'TableName':'" + table + "'}").text();
    assertTrue(report.contains("\"Consistent\" : true"), report);
    assertEquals(
        WRITERS * ITEMS,
        Objects.requireNonNull(client.describeTable(r -> r.tableName(table)).table().itemCount()));
  }
}
