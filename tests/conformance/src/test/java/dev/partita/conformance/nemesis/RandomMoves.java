package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.growth.Operator;
import dev.partita.conformance.growth.Operator.Partition;
import dev.partita.conformance.growth.Operator.Response;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Moves random partitions, and adds and retires groups, while the faults happen. Any command may be
 * rejected or get no response.
 */
final class RandomMoves implements AutoCloseable {
  private static final int PAUSE_MILLIS_MAX = 6_000;
  private static final int GROUP_CHANGE_ONE_IN = 6;

  /** Idle groups cost processor time, and a drained one stays while it has stream records. */
  private static final int GROUPS_MAX = 5;

  private static final int READY_GROUPS_MIN = 3;

  private final Operator operator;
  private final Control control;
  private final Random random;
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Set<Long> completed = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> run;
  private volatile boolean isStopped;

  RandomMoves(ServerCluster cluster, long seed) {
    this.operator = new Operator(cluster);
    this.control = new Control(cluster);
    this.random = new Random(seed);
    this.run = CompletableFuture.runAsync(this::run, Thread::startVirtualThread);
  }

  private void run() {
    for (int step = 0; !isStopped; step++) {
      if (step % GROUP_CHANGE_ONE_IN == 1) {
        changeGroups();
      } else {
        move();
      }
      LockSupport.parkNanos(random.nextInt(PAUSE_MILLIS_MAX) * 1_000_000L);
      noteEndings(read("cluster/moves"));
    }
  }

  private void noteEndings(JsonNode moves) {
    for (JsonNode ended : moves.path("Ended")) {
      if (ended.required("Result").asText().equals("COMPLETED")) {
        completed.add(ended.required("NewPartition").asLong());
      }
    }
  }

  /** An empty object if the request fails. */
  private JsonNode read(String path) {
    return orEmpty(operator.getOnce(operator.anyNode(), path));
  }

  private static JsonNode orEmpty(Response response) {
    return (response.status() == 200 ? response : new Response(200, "{}")).json();
  }

  private static List<Integer> ready(JsonNode groups) {
    return groups
        .valueStream()
        .filter(group -> group.required("State").asText().equals("READY"))
        .map(group -> group.required("Group").asInt())
        .toList();
  }

  private <T> T choose(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void changeGroups() {
    JsonNode groups = read("cluster/groups").path("Groups");
    List<Integer> ready = ready(groups);
    if (ready.size() > READY_GROUPS_MIN && random.nextBoolean()) {
      post("retire-group", "{'Group':" + choose(ready) + "}");
    } else if (!ready.isEmpty() && groups.size() < GROUPS_MAX) {
      post("add-group", "{}");
    }
  }

  private void move() {
    List<String> tables =
        orEmpty(operator.callOnce(operator.anyNode(), "ListTables", "{}"))
            .path("TableNames")
            .valueStream()
            .map(JsonNode::asText)
            .toList();
    if (tables.isEmpty()) {
      return;
    }
    JsonNode listed = read("cluster/partitions?TableName=" + choose(tables));
    if (listed.isEmpty()) {
      return;
    }
    Partition partition = choose(Operator.partitions(listed));
    List<Integer> targets =
        ready(read("cluster/groups").path("Groups")).stream()
            .filter(group -> group != partition.group())
            .toList();
    if (!targets.isEmpty()) {
      post("move", Operator.move(partition, choose(targets)));
    }
  }

  private void post(String command, String body) {
    Response response = operator.postOnce("cluster/" + command, body);
    assertTrue(
        response.status() != 500 && (response.status() != 400 || response.isRetryable()),
        () -> body + ": " + response);
    counts.merge(command + " " + response.status(), 1, Integer::sum);
  }

  /** Stops the commands and the balancer, and waits until every move and founding has ended. */
  String settle() {
    Patience.await("a move completes", () -> !completed.isEmpty() || run.isDone());
    isStopped = true;
    run.join();
    operator.post("cluster/pause-balancer", "{}");
    operator.awaitNoMoves();
    Patience.await(
        () -> "no group is being founded: " + operator.get("cluster/groups"),
        () -> !operator.get("cluster/groups").toString().contains("FOUNDING"));
    Liveness.await(() -> control.problems(operator.anyNode()));
    noteEndings(operator.get("cluster/moves"));
    assertTrue(!completed.isEmpty(), "no move has completed: " + counts);
    return "commands by status: %s; at least %d moves completed; %s"
        .formatted(counts, completed.size(), operator.get("cluster/groups"));
  }

  @Override
  public void close() {
    isStopped = true;
    operator.close();
  }
}
