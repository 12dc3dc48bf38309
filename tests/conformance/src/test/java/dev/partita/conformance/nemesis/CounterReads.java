package dev.partita.conformance.nemesis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.regions.TestRegions;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Increments counters and reads them through every node, in every way. Each response is checked at
 * once: a strongly consistent one must be current, any other at most {@code staleness-max} behind.
 */
final class CounterReads implements AutoCloseable {
  private static final int KEYS = 9;

  /** Key 0 is written rarely, so that its page is cached meanwhile. */
  private static final int COLD_PAUSE_MILLIS_MAX = 4_000;

  /** After a slower response, a writer changes to the next node. */
  private static final Duration SLOW_WRITE = Duration.ofMillis(500);

  private static final int PAUSE_MILLIS_MAX = 250;
  private static final Duration REQUEST_MAX = Duration.ofSeconds(4);

  /**
   * A reader that waited for a distant leader would not sample its node's own replica meanwhile.
   */
  private static final Duration EVENTUAL_READ_MAX = Duration.ofMillis(700);

  /** Some wait longer, so that slow responses are checked too. */
  private static final int PATIENT_ONE_IN = 10;

  private static final List<String> OPERATIONS =
      List.of("GetItem", "BatchGetItem", "Query", "Scan");
  private static final List<Integer> ALL_KEYS = IntStream.range(0, KEYS).boxed().toList();

  private final ServerCluster cluster;
  private final Control control;
  private final Duration stalenessMax;
  private final List<CounterHistory> histories =
      Stream.generate(CounterHistory::new).limit(KEYS).toList();
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();
  private final List<Repeater> clients = new ArrayList<>();

  CounterReads(ServerCluster cluster, Duration stalenessMax) {
    this.cluster = cluster;
    this.control = new Control(cluster);
    this.stalenessMax = stalenessMax;
    control.createTable("increments", "");
  }

  /**
   * Each key has a writer and each node has readers, so that a slow group or node stops only its
   * own.
   */
  void start(long seed) {
    Random seeds = new Random(seed);
    for (int key : ALL_KEYS) {
      AtomicInteger turn = new AtomicInteger(key);
      addClient(
          seeds.nextLong(),
          key == 0 ? COLD_PAUSE_MILLIS_MAX : PAUSE_MILLIS_MAX,
          _ -> increment(key, turn));
    }
    IntStream.range(0, cluster.nodes().size())
        .forEach(node -> {
          for (boolean isConsistent : List.of(true, true, false)) {
            addClient(
                seeds.nextLong(), PAUSE_MILLIS_MAX, random -> read(node, isConsistent, random));
          }
        });
  }

  private void addClient(long seed, int pauseMillisMax, Consumer<Random> request) {
    Random random = new Random(seed);
    clients.add(
        new Repeater(
            "counter-reads",
            () -> {
              request.accept(random);
              // Clients at full speed would starve a starting node on a small machine.
              Thread.sleep(cluster.hasStartingNode() ? 1_000 : random.nextInt(pauseMillisMax));
            }));
  }

  private static String key(int key) {
    return "{'p':{'S':'" + key + "'}}";
  }

  private void increment(int key, AtomicInteger turn) {
    int node = turn.get() % cluster.nodes().size();
    long start = System.nanoTime();
    histories.get(key).attempt();
    JsonNode response =
        call(
            node,
            "UpdateItem",
            "{'TableName':'increments','UpdateExpression':'ADD n :one','ReturnValues':'ALL_NEW',"
                + "'ExpressionAttributeValues':{':one':{'N':'1'}},'Key':"
                + key(key)
                + "}",
            REQUEST_MAX);
    if (response != null) {
      histories
          .get(key)
          .reached(response.requiredAt("/Attributes/n/N").asLong(), System.nanoTime());
      counts.merge("UpdateItem", 1, Integer::sum);
    }
    if (response == null || System.nanoTime() - start > SLOW_WRITE.toNanos()) {
      turn.incrementAndGet();
    }
  }

  private void read(int node, boolean isConsistent, Random random) {
    String operation = OPERATIONS.get(random.nextInt(OPERATIONS.size()));
    List<Integer> keys =
        switch (operation) {
          case "GetItem" -> List.of(random.nextInt(KEYS));
          case "Query" -> List.of(random.nextBoolean() ? 0 : random.nextInt(KEYS));
          default -> ALL_KEYS;
        };
    String request = request(operation, keys, isConsistent);
    long start = System.nanoTime();
    JsonNode response =
        call(
            node,
            operation,
            request,
            isConsistent || random.nextInt(PATIENT_ONE_IN) == 0 ? REQUEST_MAX : EVENTUAL_READ_MAX);
    if (response == null
        || response.has("LastEvaluatedKey")
        || !response.path("UnprocessedKeys").isEmpty()) {
      return;
    }
    long[] values = new long[KEYS];
    for (JsonNode item : response.findParents("n")) {
      values[item.requiredAt("/p/S").asInt()] = item.requiredAt("/n/N").asLong();
    }
    String kind = (isConsistent ? "strongly" : "eventually") + " consistent " + operation;
    for (int key : keys) {
      String read =
          kind + " of key " + key + " through " + Control.name(node) + " at " + Instant.now();
      histories
          .get(key)
          .check(read, values[key], start, isConsistent ? Duration.ZERO : stalenessMax);
      if (isConsistent) {
        histories.get(key).reached(values[key], System.nanoTime());
      }
    }
    counts.merge(kind, 1, Integer::sum);
  }

  private static String request(String operation, List<Integer> keys, boolean isConsistent) {
    String table = "{'TableName':'increments','ConsistentRead':" + isConsistent;
    String listed = keys.stream().map(CounterReads::key).collect(Collectors.joining(","));
    return switch (operation) {
      case "GetItem" -> table + ",'Key':" + listed + "}";
      case "BatchGetItem" ->
          "{'RequestItems':{'increments':{'ConsistentRead':%b,'Keys':[%s]}}}"
              .formatted(isConsistent, listed);
      case "Query" ->
          table
              + ",'KeyConditionExpression':'p = :p',"
              + "'ExpressionAttributeValues':{':p':{'S':'%d'}}}".formatted(keys.getFirst());
      default -> table + "}";
    };
  }

  private @Nullable JsonNode call(int node, String operation, String body, Duration timeout) {
    HttpResponse<String> response = control.call(node, operation, body, timeout);
    return response != null && response.statusCode() == 200
        ? TestRegions.parse(response.body())
        : null;
  }

  boolean hasFailed() {
    return clients.stream().anyMatch(Repeater::hasFailed);
  }

  /** Stops the clients, rethrows a violation, and returns a summary. */
  String judge() {
    Patience.await(
        () -> "the write and every kind of read succeed: " + counts,
        () -> hasFailed() || counts.size() == 1 + 2 * OPERATIONS.size());
    Patience.await("the clients of the counters end", () -> Repeater.finish(clients));
    return "counters: " + new TreeMap<>(counts);
  }

  @Override
  public void close() {
    clients.forEach(Repeater::stop);
  }
}
