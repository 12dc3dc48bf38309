package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;

/**
 * The recorded history of a table. Transaction n sets all counters to n and writes receipt n, so n
 * determines the whole table.
 */
final class Ledger {
  static final String TABLE = "counters";
  private static final int COUNTERS = 8;

  /** Receipts reuse this many keys, so that restores stay small in a long run. */
  private static final int RECEIPTS = 200;

  private final List<Long> sentMillis = new CopyOnWriteArrayList<>();
  private final List<Long> acknowledgedMillis = new CopyOnWriteArrayList<>();

  /** Runs the next transaction; {@code retry} repeats a call until it succeeds. */
  void append(Consumer<Function<DynamoDbClient, Boolean>> retry) {
    sentMillis.add(System.currentTimeMillis());
    int version = sentMillis.size();
    List<TransactWriteItem> puts = keys(version).map(key -> put(key, version)).toList();
    retry.accept(sdk -> {
      try {
        sdk.transactWriteItems(r -> r.transactItems(puts));
      } catch (TransactionCanceledException cancelled) {
        // A failed condition proves that an earlier attempt has committed.
        if (cancelled.cancellationReasons().stream()
            .noneMatch(reason -> "ConditionalCheckFailed".equals(reason.code()))) {
          throw cancelled;
        }
      }
      return true;
    });
    acknowledgedMillis.add(System.currentTimeMillis());
  }

  private static Stream<String> keys(int version) {
    return Stream.concat(
        IntStream.range(0, COUNTERS).mapToObj(key -> "k" + key),
        Stream.of("receipt" + version % RECEIPTS));
  }

  private static TransactWriteItem put(String key, int version) {
    AttributeValue number = AttributeValue.fromN(Integer.toString(version));
    return TransactWriteItem.builder()
        .put(p ->
            p.tableName(TABLE)
                .item(Map.of("p", AttributeValue.fromS(key), "n", number))
                .conditionExpression("attribute_not_exists(n) OR n < :n")
                .expressionAttributeValues(Map.of(":n", number)))
        .build();
  }

  /** Asserts that a restored table equals the source at some time of a period. */
  void check(String target, Map<String, Integer> restored, ClockHistory.Period period) {
    int version = restored.getOrDefault("k0", 0);
    Map<String, Integer> expected = new TreeMap<>();
    IntStream.rangeClosed(1, version)
        .forEach(each -> keys(each).forEach(key -> expected.put(key, each)));
    assertEquals(expected, new TreeMap<>(restored), target);
    // The first transaction precedes every archive.
    long least =
        Math.max(1, acknowledgedMillis.stream().filter(time -> time < period.from()).count());
    long most = sentMillis.stream().filter(time -> time <= period.to()).count();
    assertTrue(
        version >= least && version <= most,
        "%s has version %d, expected %d to %d in %s"
            .formatted(target, version, least, most, period));
  }
}
