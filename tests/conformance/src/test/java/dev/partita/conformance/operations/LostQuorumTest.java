package dev.partita.conformance.operations;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code partita cluster recover} after the permanent loss of a quorum. */
@Tag("slow")
class LostQuorumTest {
  @TempDir Path directory;

  private static void load(Deployment cluster, String nodes) throws IOException {
    cluster.configure(nodes, nodes);
    cluster.start(nodes);
    cluster.createTable("a");
    cluster.write("a", 200, 100);
    // A healthy replica is at most two seconds behind.
    LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
    cluster.awaitHealthy();
  }

  @Test
  void oneOfThreeNodesContinuesAfterACrash() throws Exception {
    try (Deployment cluster = new Deployment(directory, "replication-groups: 2")) {
      load(cluster, "abc");
      assertTrue(cluster.command("a", 0, "recover").contains("nothing to recover"));
      cluster.kill("abc");
      cluster.wipe("b");
      cluster.launch("b");
      cluster.start("a");
      cluster.awaitLogged("a", "1 table with 200 items");
      assertTrue(
          cluster.command("a", 1, "recover").contains("group 2: would continue from node a"));
      assertTrue(cluster.command("a", 4, "status --check").contains("partita cluster recover"));
      assertTrue(cluster.command("a", 0, "recover --accept-data-loss").contains("may be lost"));
      cluster.write("a", 20, 100);
      cluster.awaitStarted("b");

      cluster.launch("c");
      cluster.awaitLogged("c", "was removed from");
      cluster.kill("c");
      cluster.wipe("c");
      cluster.start("c");
      cluster.awaitHealthy();
      cluster.kill("a");
      cluster.assertAllItems("c");
    }
  }

  @Tag("long")
  @Test
  void eachGroupOfFiveNodesContinuesFromItsOwnSurvivor() throws Exception {
    try (Deployment cluster = new Deployment(directory, "replication-groups: 4")) {
      load(cluster, "abcde");
      cluster.kill("ac");
      cluster.wipe("ac");
      cluster.start("ac");
      cluster.awaitText("e", "cluster", "partita cluster recover");
      String report = cluster.command("e", 0, "recover --accept-data-loss");
      assertTrue(report.contains("group 1: continues from node b"), report);
      assertFalse(report.contains("group 0"), report);
      cluster.awaitHealthy();
      cluster.kill("b");
      cluster.write("a", 20, 100);
      cluster.assertAllItems("c");
    }
  }
}
