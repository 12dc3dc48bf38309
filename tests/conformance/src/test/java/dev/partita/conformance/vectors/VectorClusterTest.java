package dev.partita.conformance.vectors;

import static dev.partita.conformance.vectors.VectorTable.ALL;
import static dev.partita.conformance.vectors.VectorTable.SCOPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.growth.Operator;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;

/** Searches through every node of a cluster in which some nodes lack a replica of each group. */
@Tag("slow")
class VectorClusterTest {
  private static final int NODES = 4;

  private final long seed = Seeds.ofCommit("VectorClusterTest");
  private final Map<URI, DynamoDbClient> clients = new HashMap<>();
  private ServerCluster cluster;
  private Operator operator;

  private DynamoDbClient anyNode() {
    return clients.computeIfAbsent(
        cluster.nodes().get(operator.anyNode()).address(), SdkClients::retrying);
  }

  /** Each replica is up to date within moments, but a search may be served by one that is not. */
  private static void eventually(Runnable check) {
    AtomicReference<AssertionError> last = new AtomicReference<>();
    Patience.await(
        () -> "the searches are right: " + last,
        () -> {
          try {
            check.run();
            return true;
          } catch (AssertionError stale) {
            last.set(stale);
            return false;
          }
        });
  }

  private void awaitGraphs(VectorTable table) {
    for (int node = 0; node < NODES; node++) {
      int asked = node;
      if (operator.groups().values().stream()
          .anyMatch(group -> group.id() > 0 && group.replicas().contains(asked))) {
        table.awaitGraphs(() -> operator.getOnce(asked, "metrics").body());
      }
    }
  }

  @Test
  void searchesSurviveFailoverMovesSplitsAndALostDisk(@TempDir Path directory) {
    try (ServerCluster started =
            ServerCluster.startSteady(
                NODES,
                directory,
                "--replication-groups=2",
                "--test-controls",
                "--vector-graph-min=10");
        Operator opened = new Operator(started)) {
      cluster = started;
      operator = opened;
      operator.post("cluster/pause-balancer", "{}");
      VectorTable table =
          new VectorTable(this::anyNode, 8, VectorDistanceFunction.DOT_PRODUCT, seed);
      table.create(ALL).put(IntStream.range(0, 1_000)).add(table.index(SCOPED));
      table.put(IntStream.range(900, 1_500)).awaitActive();
      awaitGraphs(table);
      eventually(() -> table.checkFilters(40, ALL, SCOPED));

      int victim = operator.leader(1);
      cluster.kill(victim);
      table.delete(IntStream.range(0, 1_500).filter(id -> id % 2 == 1));
      eventually(() -> table.checkRecall(2));
      cluster.relaunch(victim);
      assertTrue(cluster.nodes().get(victim).awaitReady());
      operator.awaitHealthy();

      Operator.Partition moved =
          operator.partitions(table.name).stream()
              .filter(each -> each.index().equals(ALL))
              .findFirst()
              .orElseThrow();
      operator.post("cluster/move", Operator.move(moved, 3 - moved.group()));
      table.put(IntStream.range(0, 200));
      operator.awaitNoMoves();
      assertFalse(
          operator.partitions(table.name).stream().anyMatch(each -> each.id() == moved.id()));
      operator.post("test-controls/split-partitions", "{'TableName':'" + table.name + "'}");

      cluster.kill(victim);
      cluster.loseDisk(victim);
      cluster.relaunch(victim);
      assertTrue(cluster.nodes().get(victim).awaitReady());
      operator.awaitHealthy();
      awaitGraphs(table);
      eventually(() -> table.checkFilters(40, ALL, SCOPED));
      eventually(() -> table.checkRecall(NODES));
      assertTrue(operator.post("check-index", "{}").path("Consistent").asBoolean());
      for (int node = 0; node < NODES; node++) {
        assertEquals(0, operator.metric(node, "partita_vector_graph_failures_total", ""));
      }
    } finally {
      clients.values().forEach(DynamoDbClient::close);
    }
  }
}
