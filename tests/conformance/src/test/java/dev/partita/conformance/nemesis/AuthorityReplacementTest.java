package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose key was stolen keeps running while the operator replaces the CA. */
@Tag("slow")
class AuthorityReplacementTest {
  private static final int STOLEN = 2;
  private static final Pattern ENTRY = Pattern.compile("\"Entry\": ?(\\d+)");

  @Test
  void aNodeWithACertificateOfTheOldAuthorityIsExcluded(@TempDir Path directory) throws Exception {
    try (ServerCluster cluster = ServerCluster.start(3, directory)) {
      Control control = new Control(cluster);
      Liveness liveness = new Liveness(cluster);
      liveness.awaitHealthy();

      new Authorities(cluster).replace(node -> node != STOLEN);

      // Its outgoing connections have closed, and no leader replicates to it.
      Liveness.await(() -> {
        String problems = String.valueOf(control.problems(STOLEN));
        return problems.contains("node2 cannot reach the peer port of node0")
                && problems.contains("node2 cannot reach the peer port of node1")
                && control.leaders(STOLEN).stream().allMatch(String::isEmpty)
            ? null
            : problems;
      });
      assertEquals(List.of(0, 1), liveness.awaitServing());
      assertEquals("metadata-leader-unreachable", control.notReadyReason(STOLEN));
      List<String> entries = entries(control);
      liveness.write(0);
      liveness.write(1);

      Patience.await(
          "the status names the certificate",
          () -> String.valueOf(control.problems(0)).contains("not signed by the authority"));
      CommandRun status = run(cluster, 0, "status");
      assertTrue(status.output().contains("next step: check the certificates"), status.output());
      status = run(cluster, STOLEN, "status");
      assertFalse(status.output().contains("cluster recover"), status.output());
      CommandRun recovery = run(cluster, STOLEN, "recover");
      assertTrue(recovery.output().contains("is running, but"), recovery.output());
      assertEquals(entries, entries(control), "the excluded node has applied more entries");
    }
  }

  private static List<String> entries(Control control) {
    Matcher entry = ENTRY.matcher(control.ownStatus(STOLEN));
    List<String> entries = entry.results().map(result -> result.group(1)).toList();
    assertEquals(4, entries.size());
    return entries;
  }

  private static CommandRun run(ServerCluster cluster, int node, String command) throws Exception {
    return CommandRun.of("cluster", command, "--endpoint=" + cluster.nodes().get(node).address());
  }
}
