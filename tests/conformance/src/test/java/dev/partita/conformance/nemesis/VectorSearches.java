package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.regions.TestRegions;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces and deletes vectors, and searches them. Each result must be a version that was written,
 * with its score. In the end every node must return what an exact scan of the table gives.
 */
final class VectorSearches implements AutoCloseable {
  private static final int ITEMS = 100;
  private static final int DIMENSIONS = 6;
  private static final int TOP_K = 10;
  private static final Duration REQUEST_MAX = Duration.ofSeconds(10);

  private final Control control;
  private final int nodes;
  private final Random random;
  private final FutureTask<Void> client = new FutureTask<>(this::run);
  private volatile boolean isStopped;
  private long versions;
  private int searches;

  VectorSearches(ServerCluster cluster, long seed) {
    this.control = new Control(cluster);
    this.nodes = cluster.nodes().size();
    this.random = new Random(seed);
    control.createTable(
        "vectors",
        ",'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},"
            + "'Dimensions':6,'DistanceFunction':'EUCLIDEAN',"
            + "'Projection':{'ProjectionType':'ALL'}}]");
    for (int first = 0; first < ITEMS; first += 25) {
      String puts =
          IntStream.range(first, first + 25)
              .mapToObj(id -> "{'PutRequest':{" + item(id) + "}}")
              .collect(Collectors.joining(","));
      Patience.await(
          "the first vectors are written",
          () -> call(0, "BatchWriteItem", "{'RequestItems':{'vectors':[" + puts + "]}}") != null);
    }
    // A search reads an index on any replica, and both may lag.
    IntStream.range(0, nodes)
        .forEach(node ->
            Patience.await(
                "the first vectors are found",
                () -> {
                  JsonNode response = request(node, /* query= */ 0);
                  return response != null && response.required("SearchResults").size() == TOP_K;
                }));
    Thread.ofPlatform().daemon().name("vector-searches").start(client);
  }

  /** The vector of a version of an item, or of a query. */
  private static int[] vector(long version) {
    return new SplittableRandom(version).ints(DIMENSIONS, -1_000, 1_000).toArray();
  }

  private static String list(long version) {
    return IntStream.of(vector(version))
        .mapToObj(each -> "{'N':'" + each + "'}")
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static double distance(long query, JsonNode item) {
    int[] from = vector(query);
    int[] to = vector(item.at("/version/N").asLong());
    return Math.sqrt(
        IntStream.range(0, DIMENSIONS).map(i -> (from[i] - to[i]) * (from[i] - to[i])).sum());
  }

  private String item(int id) {
    versions++;
    return "'Item':{'p':{'S':'%d'},'version':{'N':'%d'},'e':{'L':%s}}"
        .formatted(id, versions, list(versions));
  }

  private @Nullable JsonNode call(int node, String operation, String body) {
    HttpResponse<String> response = control.call(node, operation, body, REQUEST_MAX);
    return response != null && response.statusCode() == 200
        ? TestRegions.parse(response.body())
        : null;
  }

  private Void run() throws InterruptedException {
    while (!isStopped) {
      int id = random.nextInt(ITEMS);
      if (random.nextInt(4) == 0) {
        call(
            random.nextInt(nodes),
            "DeleteItem",
            "{'TableName':'vectors','Key':{'p':{'S':'" + id + "'}}}");
      } else {
        call(random.nextInt(nodes), "PutItem", "{'TableName':'vectors'," + item(id) + "}");
      }
      search(random.nextInt(nodes), random.nextLong());
      Thread.sleep(200);
    }
    return null;
  }

  private @Nullable JsonNode request(int node, long query) {
    return call(
        node,
        "SearchVectors",
        "{'TableName':'vectors','IndexName':'near','TopK':%d,'SearchVector':%s}"
            .formatted(TOP_K, list(query)));
  }

  /** The scores; null if the search failed. */
  private @Nullable List<Double> search(int node, long query) {
    JsonNode response = request(node, query);
    if (response == null) {
      return null;
    }
    searches++;
    List<Double> scores = new ArrayList<>();
    for (JsonNode result : response.required("SearchResults")) {
      scores.add(result.required("Score").asDouble());
      assertEquals(distance(query, result.required("Item")), scores.getLast(), result::toString);
    }
    assertEquals(TOP_K, Set.copyOf(response.findValues("p")).size(), response::toString);
    assertEquals(scores.stream().sorted().toList(), scores);
    return scores;
  }

  boolean hasFailed() {
    return client.state() == Future.State.FAILED;
  }

  /** Stops the client, compares searches with the table, and returns a summary. */
  String judge() throws Exception {
    stop();
    client.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    for (int round = 0; round < 3 * nodes; round++) {
      int node = round % nodes;
      long query = random.nextLong();
      Liveness.await(() -> {
        JsonNode table = call(node, "Scan", "{'TableName':'vectors','ConsistentRead':true}");
        List<Double> exact =
            table == null
                ? null
                : table
                    .required("Items")
                    .valueStream()
                    .map(item -> distance(query, item))
                    .sorted()
                    .limit(TOP_K)
                    .toList();
        List<Double> found = search(node, query);
        return exact != null && exact.equals(found)
            ? null
            : Control.name(node) + " finds " + found + " instead of " + exact;
      });
    }
    return "vectors: %d versions, %d searches".formatted(versions, searches);
  }

  void stop() {
    isStopped = true;
  }

  @Override
  public void close() {
    stop();
  }
}
