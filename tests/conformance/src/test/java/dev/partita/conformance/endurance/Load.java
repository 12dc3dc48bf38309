package dev.partita.conformance.endurance;

import dev.partita.conformance.Patience;
import dev.partita.conformance.StreamReader;
import dev.partita.conformance.nemesis.Repeater;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * Writers that read each write back, and a reader of the stream. No request is retried, so any
 * error ends the run. A writer waits for its responses and never makes up for lost time, so a slow
 * machine gets less load.
 */
final class Load implements AutoCloseable {
  static final String TABLE = "endurance";
  static final String GLOBAL_INDEX = "byG";
  static final String LOCAL_INDEX = "byL";
  static final int WRITES_PER_SECOND = Integer.getInteger("partita.endurance.rate", 100);

  private static final int WRITERS = 8;

  /** Half of the writes go to these keys, so that order matters and a short run sees expiry. */
  private static final int HOT_KEYS = 128;

  private static final int WRITES_PER_QUERY = 10;

  /** Writers wait beyond it, which limits the records that the reader holds. */
  private static final int UNSTREAMED_WRITES_MAX = 5_000;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final Model model;
  private final List<DynamoDbClient> nodes;
  private final Semaphore turns = new Semaphore(WRITERS, /* fair= */ true);
  private final List<Repeater> writers = new ArrayList<>();
  private final List<Repeater> all = new ArrayList<>();

  /** A time, and what a restore to it must contain. */
  record RestorePoint(Instant time, Model.Snapshot snapshot) {}

  Load(Model model, long seed, List<DynamoDbClient> nodes, StreamReader stream) {
    this.model = model;
    this.nodes = nodes;
    SplittableRandom seeds = new SplittableRandom(seed);
    for (int number = 0; number < WRITERS; number++) {
      int writer = number;
      SplittableRandom random = seeds.split();
      writers.add(new Repeater("writer-" + writer, () -> step(writer, random)));
    }
    all.addAll(writers);
    all.add(
        new Repeater(
            "stream-reader",
            () -> {
              stream.next().forEach(model::follow);
              Thread.sleep(POLL_INTERVAL);
            }));
  }

  private void step(int writer, SplittableRandom random) throws InterruptedException {
    long start = System.nanoTime();
    Patience.await("the stream catches up", () -> model.unstreamedWrites() < UNSTREAMED_WRITES_MAX);
    int key = choose(writer, random);
    turns.acquire();
    try {
      write(anyNode(random), key);
    } finally {
      turns.release();
    }
    readBack(anyNode(random), key);
    if (random.nextInt(WRITES_PER_QUERY) == 0) {
      queryLocalIndex(anyNode(random), key);
      queryGlobalIndex(anyNode(random), Model.indexKey(random));
    }
    Duration period = Duration.ofSeconds(WRITERS).dividedBy(WRITES_PER_SECOND);
    Thread.sleep(period.minusNanos(System.nanoTime() - start));
  }

  private DynamoDbClient anyNode(SplittableRandom random) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  /** A writer owns whole item collections, so it knows what their queries return. */
  private int choose(int writer, SplittableRandom random) {
    while (true) {
      int key = random.nextInt(random.nextBoolean() ? HOT_KEYS : Model.KEYS);
      if (key / Model.KEYS_PER_COLLECTION % WRITERS == writer && !model.awaitsExpiry(key)) {
        return key;
      }
    }
  }

  private void write(DynamoDbClient node, int key) {
    int version = model.beginWrite(key, Instant.now());
    Map<String, AttributeValue> item = model.item(key, version);
    switch (version % Model.CYCLE) {
      case 0 -> node.deleteItem(r -> r.tableName(TABLE).key(Model.primaryKey(key)));
      case 1 ->
          node.putItem(
              r -> r.tableName(TABLE).item(item).conditionExpression("attribute_not_exists(p)"));
      case 3 -> {
        TransactWriteItem put =
            TransactWriteItem.builder().put(p -> p.tableName(TABLE).item(item)).build();
        node.transactWriteItems(r -> r.transactItems(put));
      }
      default -> {
        Map<String, AttributeValue> values = new HashMap<>();
        List.of("v", "g", "l", "d", "t").forEach(name -> values.put(":" + name, item.get(name)));
        node.updateItem(r ->
            r.tableName(TABLE)
                .key(Model.primaryKey(key))
                .updateExpression("SET v = :v, g = :g, l = :l, d = :d, t = :t")
                .expressionAttributeValues(values));
      }
    }
  }

  private void readBack(DynamoDbClient node, int key) {
    Model.Snapshot expected = model.snapshot(key, 1);
    GetItemResponse read =
        node.getItem(r -> r.tableName(TABLE).key(Model.primaryKey(key)).consistentRead(true));
    expected.check("GetItem", read.hasItem() ? List.of(read.item()) : List.of(), Instant.now());
  }

  private void queryLocalIndex(DynamoDbClient node, int key) {
    Model.Snapshot expected =
        model.snapshot(key - key % Model.KEYS_PER_COLLECTION, Model.KEYS_PER_COLLECTION);
    List<Map<String, AttributeValue>> rows =
        query(node, LOCAL_INDEX, "p", Model.primaryKey(key).get("p"));
    expected.check("a query of the local index", rows, Instant.now());
  }

  private void queryGlobalIndex(DynamoDbClient node, AttributeValue value) {
    query(node, GLOBAL_INDEX, "g", value).forEach(model::checkWasWritten);
  }

  private static List<Map<String, AttributeValue>> query(
      DynamoDbClient node, String index, String attribute, AttributeValue value) {
    return node
        .queryPaginator(r ->
            r.tableName(TABLE)
                .indexName(index)
                .consistentRead(index.equals(LOCAL_INDEX))
                .keyConditionExpression(attribute + " = :value")
                .expressionAttributeValues(Map.of(":value", value)))
        .items()
        .stream()
        .toList();
  }

  /** Suspends writes around a time, so that the content of the table at that time is certain. */
  RestorePoint recordRestorePoint() throws InterruptedException {
    turns.acquire(WRITERS);
    try {
      Model.Snapshot snapshot = model.snapshot(0, Model.KEYS);
      Thread.sleep(Model.CLOCK_TOLERANCE);
      Instant time = Instant.now();
      Thread.sleep(Model.CLOCK_TOLERANCE);
      return new RestorePoint(time, snapshot);
    } finally {
      turns.release(WRITERS);
    }
  }

  /** Waits for a condition, and throws as soon as a client has failed. */
  void await(String what, BooleanSupplier holds) {
    Patience.await(
        what,
        () -> {
          Repeater.finish(all.stream().filter(Repeater::hasFailed).toList());
          return holds.getAsBoolean();
        });
  }

  /** Ends the writes, and waits until the stream has all changes. Its reader continues. */
  void settle() {
    await("the last writes", () -> Repeater.finish(writers));
    await("the stream has every write and every expiry", model::isSettled);
  }

  /** Ends the reader too, and throws if it has met a further record. */
  void finish() {
    await("the last read of the stream", () -> Repeater.finish(all));
  }

  @Override
  public void close() {
    all.forEach(Repeater::stop);
  }
}
