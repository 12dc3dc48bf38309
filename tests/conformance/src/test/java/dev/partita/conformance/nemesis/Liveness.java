package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks that a cluster recovers from a fault completely, and so tolerates the next one. */
final class Liveness {
  private static final Duration RECOVERY_MAX =
      Duration.ofSeconds(Long.getLong("partita.nemesis.patience", Patience.MAX.toSeconds()));
  private static final Duration REQUEST_MAX = Duration.ofSeconds(10);
  private static final Duration SERVING_MAX = Duration.ofSeconds(3);
  private static final Duration POLL = Duration.ofMillis(200);

  /** Enough to reach every partition of the table, and so every group that has one. */
  private static final int KEYS = 25;

  private final ServerCluster cluster;
  private final Control control;
  private int writes;

  /** Creates the table for its writes. */
  Liveness(ServerCluster cluster) {
    this.cluster = cluster;
    this.control = new Control(cluster);
    control.createTable("probes", "");
  }

  /** Waits until {@code obstacle} returns null, and fails with its last result otherwise. */
  static void await(Supplier<@Nullable String> obstacle) {
    long start = System.nanoTime();
    for (String last = obstacle.get(); last != null; last = obstacle.get()) {
      assertTrue(System.nanoTime() - start < RECOVERY_MAX.toNanos(), "no recovery: " + last);
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /**
   * Every replica catches up, and then all groups accept writes while {@code other} is frozen. No
   * archive stays stalled.
   */
  void check(int other) {
    awaitHealthy();
    ServerProcess frozen = cluster.nodes().get(other);
    frozen.pause();
    try {
      write((other + 1) % cluster.nodes().size());
    } finally {
      frozen.resume();
    }
    awaitHealthy();
    await(() -> control.problemsWithBacklogs(other));
  }

  /** Waits until each node reports that all replicas vote and have caught up. */
  void awaitHealthy() {
    IntStream.range(0, cluster.nodes().size())
        .forEach(asked ->
            await(() -> {
              cluster.nodes().forEach(Liveness::assertAlive);
              return control.problems(asked);
            }));
  }

  /** Waits until most nodes are ready and each ready one accepts writes, and returns those. */
  List<Integer> awaitServing() {
    List<Integer> ready = new ArrayList<>();
    await(() -> {
      ready.clear();
      ready.addAll(readyNodes());
      if (2 * ready.size() <= cluster.nodes().size()) {
        return "only these nodes are ready: " + ready;
      }
      return ready.stream()
          .map(node -> attempt(node, "BatchWriteItem", probeRequest(), SERVING_MAX))
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    });
    return ready;
  }

  private List<Integer> readyNodes() {
    return IntStream.range(0, cluster.nodes().size())
        .filter(node -> control.notReadyReason(node) == null)
        .boxed()
        .toList();
  }

  static void assertAlive(ServerProcess node) {
    assertTrue(node.isAlive(), () -> "a node exited:\n" + String.join("\n", node.output()));
  }

  /** Writes to the table's data groups and to the metadata group, through one node. */
  void write(int node) {
    writes++;
    await(() -> probe(node));
    awaitSuccess(
        node,
        "TagResource",
        "{'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/probes',"
            + "'Tags':[{'Key':'n','Value':'%d'}]}".formatted(writes));
  }

  /** Writes once to the table's data groups. Returns the failure, or null. Thread-safe. */
  @Nullable String probe(int node) {
    return attempt(node, "BatchWriteItem", probeRequest(), REQUEST_MAX);
  }

  private static String probeRequest() {
    String puts =
        IntStream.range(0, KEYS)
            .mapToObj(key ->
                "{'PutRequest':{'Item':{'p':{'S':'%d'},'n':{'N':'%d'}}}}"
                    .formatted(key, System.nanoTime()))
            .collect(Collectors.joining(","));
    return "{'RequestItems':{'probes':[" + puts + "]}}";
  }

  private void awaitSuccess(int node, String operation, String body) {
    await(() -> attempt(node, operation, body, REQUEST_MAX));
  }

  private @Nullable String attempt(int node, String operation, String body, Duration timeout) {
    HttpResponse<String> response = control.call(node, operation, body, timeout);
    if (response == null) {
      return operation + " got no response";
    }
    return response.statusCode() == 200 && !response.body().contains("PutRequest")
        ? null
        : operation + ": " + response.body();
  }
}
