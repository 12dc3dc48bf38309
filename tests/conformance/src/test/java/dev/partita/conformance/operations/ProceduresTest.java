package dev.partita.conformance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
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
  void nodesThatAQuorumNeedsAreNotRemoved() throws Exception {
    try (Deployment cluster = new Deployment(directory, "replication-groups: 1")) {
      cluster.configure("abcde", "abcde");
      cluster.start("abcde");
      cluster.createTable("a");
      cluster.write("a", 20, 100);
      cluster.awaitHealthy();
      Predicate<String> holds = node -> Files.exists(cluster.data(node).resolve("groups/1"));
      List<String> nodes = List.of("a", "b", "c", "d", "e");
      Patience.await("three replicas", () -> nodes.stream().filter(holds).count() == 3);
      List<String> voters = nodes.stream().filter(holds).toList();
      String first = voters.get(0);
      String second = voters.get(1);
      String survivor = voters.get(2);

      cluster.kill(first + second);
      cluster.awaitText(survivor, "cluster", "\"unavailable\"");
      Patience.await(
          "the refusal",
          () -> {
            CommandRun run = removal(cluster, survivor, first);
            assertEquals(1, run.exitCode(), run.output());
            return run.output().contains("group 1 has no quorum");
          });

      cluster.start(second);
      cluster.write(survivor, 20, 100);
      Patience.await("the removal", () -> removal(cluster, survivor, first).exitCode() == 0);
      cluster.awaitHealthy();
      cluster.assertAllItems(second);
    }
  }

  private static CommandRun removal(Deployment cluster, String asked, String node) {
    try {
      return CommandRun.of(
          "cluster", "remove", node, "--endpoint=" + cluster.node(asked).address());
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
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
