package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A default cluster has one group until its leader is saturated, here by a write cap. */
@Tag("slow")
class SaturationTest {
  private static final String TABLE = "saturated";
  private static final int NODES = 3;
  private static final int WRITES_PER_SECOND = 60;

  /** Far longer than the balancer waits. */
  private static final int UNSATURATED_SECONDS = 12;

  @Test
  void aSaturatedDefaultClusterSpreadsItsLeaders(@TempDir Path directory) throws Exception {
    Host host =
        Host.STEADY
            .with(QuickBalancer.SETTINGS)
            .with(Map.of("PARTITA_REPLICATION_GROUPS", "auto", "PARTITA_BALANCE_MIN_LOAD", "5"));
    List<Host> hosts = Collections.nCopies(NODES, host);
    try (ServerCluster cluster = ServerCluster.start(hosts, directory, "--test-controls");
        Operator operator = new Operator(cluster)) {
      operator.createTable(TABLE, "'BillingMode':'PAY_PER_REQUEST'");
      try (Writers writers = new Writers(operator, TABLE, 10, 120, WRITES_PER_SECOND)) {
        writers.awaitMore(UNSATURATED_SECONDS * WRITES_PER_SECOND);
        assertEquals(Set.of(0, 1), operator.groups().keySet());

        operator.command(0, "admin cap-writes " + WRITES_PER_SECOND / 2);
        Operator.await(
            () -> "each node leads a partition: " + operator.get("cluster/balance-plan"),
            () -> leaders(operator) == NODES);
        writers.verify();
      } finally {
        operator.writeLogs("SaturationTest");
      }
    }
  }

  private static long leaders(Operator operator) {
    List<Operator.Partition> partitions = operator.partitions(TABLE);
    return operator.groups().values().stream()
        .filter(group -> partitions.stream().anyMatch(each -> each.group() == group.id()))
        .filter(Operator.Group::isLed)
        .map(Operator.Group::leader)
        .distinct()
        .count();
  }
}
