package dev.partita.conformance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Crashes and damaged files, as clients and operators see them. */
@Tag("slow")
class DiskFaultsTest {
  @TempDir Path directory;
  private Deployment cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new Deployment(directory, "replication-groups: 1\nmemory: 4G");
    cluster.configure("abc", "abc");
    cluster.start("abc");
    cluster.createTable("a");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void largeItemsSurviveTheKillOfAllNodes() {
    cluster.write("a", 3, 300_000);
    cluster.kill("abc");
    cluster.start("abc");
    cluster.assertAllItems("b");
    cluster.awaitHealthy();
    // Repeated, because a stall of the machine between a write and its read can cause a miss.
    Patience.await(
        "98 % of reads see the write before them",
        () ->
            cluster.readOwnWrites("a", 50)
                    + cluster.readOwnWrites("b", 50)
                    + cluster.readOwnWrites("c", 50)
                >= 147);
  }

  @Test
  void damageIsBypassedAndRepaired() throws Exception {
    cluster.write("a", 5, 100);
    cluster.kill("c");
    cluster.write("a", 200, 1_000);
    cluster.kill("ab");
    cluster.flip("b", "logs/.*1/current/log_inprogress.*");
    cluster.flip("b", "OWNER");
    cluster.flip("b", "VERSION");
    cluster.start("bc");
    assertEquals("not ready\n", cluster.get("b", "health/ready"));
    String status = cluster.command("c", 4, "status --check");
    assertTrue(status.contains("group 1: the replica on b is fenced"), status);

    cluster.start("a");
    cluster.awaitHealthy();
    cluster.assertAllItems("b");

    cluster.stop("c");
    // Items and stream records are in separate files, and a scan reads only the former.
    try (Stream<Path> files = Files.list(cluster.data("c").resolve("groups/1/1"))) {
      for (Path file :
          files
              .filter(path -> path.toString().endsWith(".sst") && path.toFile().length() > 100_000)
              .toList()) {
        cluster.flip("c", "groups/1/1/" + file.getFileName());
      }
    }
    cluster.start("c");
    cluster.awaitHealthy();
    cluster.assertAllItemsAtOnce("c");
    cluster.awaitText("c", "metrics", "partita_group_repairs_total{group=\"1\"} 1");
    cluster.awaitHealthy();

    cluster.command("b", 0, "scrub");
    cluster.flip("b", "groups/1/.*sst");
    assertTrue(cluster.command("b", 1, "scrub").contains("damaged file"));
    cluster.awaitHealthy();
    cluster.kill("a");
    cluster.write("b", 5, 100);
    cluster.assertAllItems("c");
  }
}
