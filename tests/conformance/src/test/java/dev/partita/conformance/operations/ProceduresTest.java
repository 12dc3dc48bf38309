package dev.partita.conformance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's procedures for changing a cluster, with the real commands. */
@Tag("slow")
class ProceduresTest {
  @TempDir Path directory;

  @Test
  void restartMoveAddDrainAndRemove() throws Exception {
    try (Deployment cluster = new Deployment(directory, "replication-groups: 2")) {
      cluster.configure("abc", "abc");
      cluster.start("abc");
      cluster.createTable("a");
      cluster.write("a", 50, 100);
      assertTrue(cluster.command("a", 0, "status --check --watch").contains("verdict: healthy"));
      cluster.command("b", 0, "finalize");

      cluster.terminate("c");
      cluster.awaitText("a", "cluster", "\"start c");
      assertTrue(cluster.command("a", 3, "status --check").contains("next step: start c"));
      cluster.move("c");
      cluster.configure("c", "abc");
      cluster.start("c");
      cluster.awaitText("a", "cluster", cluster.address("c"));
      cluster.awaitHealthy();
      cluster.kill("a");
      cluster.write("c", 20, 100);

      cluster.kill("bc");
      cluster.move("abc");
      cluster.configure("abc", "abc");
      cluster.start("abc");
      cluster.awaitText("b", "cluster", cluster.address("a"));
      cluster.awaitHealthy();
      assertFalse(Files.exists(cluster.data("c").resolve("quarantine")));

      cluster.configure("d", "abd");
      cluster.start("d");
      cluster.awaitHealthy();
      assertTrue(cluster.command("a", 1, "remove b").contains("drain it first"));
      cluster.command("a", 0, "drain c");
      cluster.command("a", 0, "keep c");
      cluster.command("a", 0, "drain b");
      cluster.command("a", 0, "status --check --watch");
      cluster.stop("b");
      cluster.command("a", 0, "remove b");
      cluster.awaitHealthy();
      cluster.kill("a");
      cluster.write("d", 20, 100);
      cluster.assertAllItems("d");
    }
  }

  @Test
  void anAdoptedNodeThatLosesItsDiskDisplacesNobody() throws Exception {
    try (Deployment cluster = new Deployment(directory, "replication-groups: 1")) {
      cluster.configure("a", "");
      cluster.start("a");
      cluster.createTable("a");
      cluster.write("a", 50, 100);
      cluster.stop("a");
      cluster.configure("a", "a");
      assertEquals(
          0,
          CommandRun.of("cluster", "adopt", "--config", cluster.configuration("a").toString())
              .exitCode());
      cluster.configure("bc", "abc");
      cluster.start("abc");
      cluster.awaitHealthy();
      cluster.awaitLogged("a", "'nodes' names only this node");

      cluster.kill("abc");
      cluster.wipe("a");
      cluster.start("a");
      cluster.createTable("a");
      cluster.start("bc");
      cluster.awaitLogged("b", "a belongs to another cluster of the same name");
      cluster.write("b", 10, 100);
      cluster.assertAllItems("c");

      cluster.kill("a");
      cluster.wipe("a");
      cluster.configure("a", "abc");
      cluster.start("a");
      cluster.awaitHealthy();
      cluster.kill("b");
      cluster.assertAllItems("a");
    }
  }
}
