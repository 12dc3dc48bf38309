package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** With fsyncs of 300 ms or starved processors, a cluster gets slower but stays available. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlowDiskTest {
  private static final int NODES = 3;
  private static final String PUT = "{'TableName':'%s','Item':{'p':{'S':'a'},'n':{'N':'%d'}}}";
  private static final String GET =
      "{'TableName':'things','ConsistentRead':true,'Key':{'p':{'S':'a'}}}";

  private SlowDisks disks;
  private ServerCluster cluster;
  private Control control;
  private Liveness liveness;
  private int tables;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    disks = SlowDisks.make(directory);
    assumeTrue(disks != null, "needs Linux and a C compiler");
    List<Host> hosts =
        IntStream.range(0, NODES)
            .mapToObj(node -> new Host("127.0.0.1", disks.environment(node)))
            .toList();
    cluster = ServerCluster.start(hosts, directory, "--replication-groups", "1");
    control = new Control(cluster);
    control.createTable("things", "");
    liveness = new Liveness(cluster);
  }

  @BeforeEach
  void heal() {
    IntStream.range(0, NODES).forEach(node -> disks.setSlow(node, false));
    liveness.awaitHealthy();
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Sends a request once. */
  private String succeed(int node, String operation, String body) {
    HttpResponse<String> response = control.call(node, operation, body, Patience.MAX);
    assertNotNull(response, operation);
    assertEquals(200, response.statusCode(), operation + ": " + response.body());
    return response.body();
  }

  @Test
  void requestsSucceedWithoutRetriesWhenAllDisksAreSlow() {
    IntStream.range(0, NODES).forEach(node -> disks.setSlow(node, true));
    assertRequestsSucceed(Duration.ofMillis(300));
  }

  @Tag("long")
  @Test
  void requestsSucceedWithoutRetriesWhenAllProcessorsAreStarved() {
    List<Throttle> throttles = cluster.nodes().stream().map(Throttle::new).toList();
    try {
      assertRequestsSucceed(Duration.ZERO);
    } finally {
      throttles.forEach(Throttle::close);
    }
  }

  private void assertRequestsSucceed(Duration fsyncMin) {
    for (int value = 0; value < 2 * NODES; value++) {
      long start = System.nanoTime();
      succeed(value % NODES, "PutItem", PUT.formatted("things", value));
      assertTrue(
          System.nanoTime() - start >= fsyncMin.toNanos(),
          "the write did not wait for a slow fsync");
      String item = succeed((value + 1) % NODES, "GetItem", GET);
      assertTrue(item.contains("{\"N\":\"" + value + "\"}"), item);
    }
    for (int node : List.of(0, 1, 2)) {
      String table = "table" + tables++;
      succeed(node, "CreateTable", Control.table(table, ""));
      Liveness.await(() ->
          succeed(node, "DescribeTable", "{'TableName':'" + table + "'}")
                  .contains("\"TableStatus\":\"ACTIVE\"")
              ? null
              : table + " is not active");
      succeed(node, "PutItem", PUT.formatted(table, 1));
    }
  }

  @Test
  void aSlowLeaderHandsOver() {
    int slow = control.awaitLeader();
    disks.setSlow(slow, true);
    AtomicInteger value = new AtomicInteger();
    Liveness.await(() -> {
      succeed(slow, "PutItem", PUT.formatted("things", value.incrementAndGet()));
      return control.awaitLeader() == slow ? "the slow node still leads" : null;
    });
    String item = succeed(slow, "GetItem", GET);
    assertTrue(item.contains("{\"N\":\"" + value + "\"}"), item);
  }
}
