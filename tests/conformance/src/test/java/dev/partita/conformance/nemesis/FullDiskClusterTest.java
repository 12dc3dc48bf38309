package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.SmallDisk;
import dev.partita.conformance.growth.Operator;
import dev.partita.conformance.growth.Writers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disks of a cluster really fill up. Prints how long writes wait. */
@Tag("slow")
class FullDiskClusterTest {
  private static final int FOUNDERS = 3;

  /** Below the reserve of 64 MiB, with room for deletes. */
  private static final long BELOW_RESERVE = 48 << 20;

  /** Longer than the placement needs to return a leadership, with {@code balance-after} below. */
  private static final Duration OBSERVATION = Duration.ofSeconds(6);

  private static final String TABLE = "items";

  private final List<SmallDisk> disks = new ArrayList<>();
  private ServerCluster cluster;
  private Operator operator;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    for (int node = 0; node < FOUNDERS; node++) {
      disks.add(SmallDisk.mount(Files.createDirectory(directory.resolve(Control.name(node))), 256));
    }
    cluster =
        ServerCluster.found(
            FOUNDERS,
            Collections.nCopies(
                FOUNDERS + 1,
                new ServerCluster.Host("127.0.0.1", Map.of("PARTITA_BALANCE_AFTER", "2"))),
            directory,
            "--replication-groups=3",
            "--memory=512M");
    operator = new Operator(cluster);
    operator.post("cluster/pause-balancer", "{}");
    operator.createTable(TABLE, "'BillingMode':'PAY_PER_REQUEST'");
    operator.awaitHealthy();
  }

  @AfterEach
  void stop() throws IOException {
    try {
      if (cluster != null) {
        operator.writeLogs("FullDiskClusterTest");
        cluster.close();
        operator.close();
      }
    } finally {
      disks.forEach(SmallDisk::close);
    }
  }

  @Test
  void theOtherNodesServeWhileALeadersDiskIsFull() throws Exception {
    oneDiskIsFull(operator.leader(0), BELOW_RESERVE);
    oneDiskIsFull(operator.leader(1), 0);
  }

  @Tag("long")
  @Test
  void theOtherNodesServeWhileDisksAreFull() throws Exception {
    oneDiskIsFull(operator.leader(0), BELOW_RESERVE);
    oneDiskIsFull(operator.leader(1), 0);
    mostDisksAreFull();
    aFullNodeIsDrained(operator.leader(0));
  }

  private void oneDiskIsFull(int node, long freeBytes) throws Exception {
    operator.avoid(Set.of(node));
    try (Writers writers = new Writers(operator, TABLE, 4, 100, 40)) {
      writers.awaitMore(40);
      fill(node, freeBytes);
      long start = System.nanoTime();
      awaitLeadsNothing(node);
      long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
      JsonNode status = awaitStatus("degraded", "node " + Control.name(node) + " has a full disk");
      assertTrue(status.get("NextStep").asText().startsWith("free disk space"), status::toString);
      awaitReadiness(node, 503);
      awaitReadiness((node + 1) % FOUNDERS, 200);
      long written = writers.writes();
      awaitNoHandOver();
      writers.awaitMore(written + 200 - writers.writes());
      System.out.printf(
          "%d bytes free: all handed over in %d ms; %s%n", freeBytes, millis, writers);
      free(node);
      operator.awaitHealthy();
      awaitReadiness(node, 200);
      Operator.await(() -> node + " leads again", () -> leaders().contains(node));
      writers.verify();
    }
    operator.avoid(Set.of());
  }

  private void mostDisksAreFull() throws IOException {
    fill(0, BELOW_RESERVE);
    for (int node = 1; node < FOUNDERS; node++) {
      fill(node, BELOW_RESERVE);
      awaitStatus("unavailable", "node " + Control.name(node) + " has a full disk");
      awaitNoHandOver();
      for (int key = 10 * node; key < 10 * node + 10; key++) {
        String item = "{'TableName':'%s','%%s':{'p':{'S':'key%d'}}}".formatted(TABLE, key);
        Patience.await(
            "a write is rejected",
            () -> {
              Operator.Response put = operator.callOnce(2, "PutItem", item.formatted("Item"));
              assertTrue(put.isRetryable(), put::toString);
              return put.body().contains("the disk is full");
            });
        String get = item.formatted("ConsistentRead':true,'Key");
        assertTrue(operator.call("GetItem", get).has("Item"));
        operator.call("DeleteItem", item.formatted("Key"));
        assertEquals(0, operator.call("GetItem", get).size());
      }
      awaitReadiness(0, 200);
    }
    for (int node = 0; node < FOUNDERS; node++) {
      free(node);
    }
    operator.awaitHealthy();
  }

  private void aFullNodeIsDrained(int node) throws IOException {
    cluster.startOthers();
    operator.awaitHealthy();
    operator.avoid(Set.of(node));
    try (Writers writers = new Writers(operator, TABLE, 4, 100, 40)) {
      fill(node, 0);
      awaitLeadsNothing(node);
      String name = "{'Node':'" + Control.name(node) + "'}";
      operator.post("cluster/drain", name);
      Operator.await(
          () -> "only the full node has problems: " + operator.get("cluster").get("Problems"),
          () ->
              operator
                  .get("cluster")
                  .get("Problems")
                  .valueStream()
                  .allMatch(problem -> problem.asText().contains(Control.name(node))));
      Operator.await(
          () -> "the node is removed",
          () -> operator.postOnce("cluster/remove", name).status() == 200);
      cluster.kill(node);
      operator.awaitHealthy();
      writers.awaitMore(200);
      writers.verify();
    }
  }

  private void fill(int node, long freeBytes) throws IOException {
    SmallDisk disk = disks.get(node);
    long free = Files.getFileStore(disk.directory()).getUsableSpace();
    disk.fill(
        disk.directory().resolve("filler"), freeBytes == 0 ? Long.MAX_VALUE : free - freeBytes);
  }

  private void free(int node) throws IOException {
    Files.delete(disks.get(node).directory().resolve("filler"));
  }

  private List<Integer> leaders() {
    return operator.groups().values().stream().map(Operator.Group::leader).toList();
  }

  private void awaitLeadsNothing(int node) {
    Operator.await(
        () -> "others than " + node + " lead: " + leaders(),
        () -> Collections.disjoint(leaders(), List.of(node, -1)));
  }

  private JsonNode awaitStatus(String verdict, String problem) {
    return Patience.awaitValue(
        () -> verdict + ", " + problem + ": " + operator.get("cluster").get("Problems"),
        () ->
            Optional.of(operator.get("cluster"))
                .filter(status -> status.get("Verdict").asText().equals(verdict))
                .filter(status -> status.get("Problems").toString().contains(problem)));
  }

  private void awaitReadiness(int node, int status) {
    Patience.await(
        "the readiness of " + node + " is " + status,
        () -> operator.getOnce(node, "health/ready").status() == status);
  }

  /** Ping-pong never leaves such a pause; elections on a busy machine only delay it. */
  private void awaitNoHandOver() {
    long[] seen = {handOvers(), System.nanoTime()};
    Patience.await(
        "no leadership is handed over for " + OBSERVATION,
        () -> {
          if (handOvers() != seen[0]) {
            seen[0] = handOvers();
            seen[1] = System.nanoTime();
          }
          return System.nanoTime() - seen[1] > OBSERVATION.toNanos();
        });
  }

  private long handOvers() {
    return cluster.nodes().stream()
        .flatMap(node -> node.output().stream())
        .filter(line -> line.contains("handing over"))
        .count();
  }
}
