package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Twelve nodes in three zones lose a zone under load, get it back, and shrink to nine. */
@Tag("slow")
@Tag("long")
@EnabledOnOs(OS.LINUX)
class TwelveNodesTest {
  private static final String TABLE = "twelve";
  private static final int NODES = 12;
  private static final int ZONES = 3;
  private static final int KEYS = 120;

  private final long began = System.nanoTime();
  private ServerCluster cluster;
  private Operator operator;

  @Test
  void surviveTheLossOfAZoneAndShrinkToNine(@TempDir Path directory) throws Exception {
    // Twelve nodes on two processors answer late.
    Host patient = new Host("127.0.0.1", Map.of(ServerProcess.ELECTION_MILLIS, "5000"));
    List<Host> hosts =
        IntStream.range(0, NODES)
            .mapToObj(node ->
                patient.with(
                    Map.of(
                        ServerCluster.ZONE,
                        "zone" + node % ZONES,
                        "PARTITA_REPLICATION_GROUPS",
                        "4")))
            .toList();
    try (ServerCluster nodes = ServerCluster.start(hosts, directory);
        Operator ofNodes = new Operator(nodes)) {
      cluster = nodes;
      operator = ofNodes;
      awaitSafe("founded");
      operator.createTable(TABLE, "'BillingMode':'PAY_PER_REQUEST'");
      printCosts();
      try (Writers writers = new Writers(operator, TABLE, NODES, KEYS, 20)) {
        writers.awaitMore(KEYS);
        loseZone(writers);
        remove(List.of(9, 10, 11), writers);
        writers.verify();
        print(writers.toString());
      } finally {
        operator.writeLogs("TwelveNodesTest");
      }
      assertEquals(9, operator.get("cluster").required("Nodes").size());
    }
  }

  private void loseZone(Writers writers) {
    List<Integer> zone = List.of(0, 3, 6, 9);
    cluster.kill(zone);
    writers.awaitMore(KEYS);
    print("serving without a zone");
    Patience.await(
        "the status reports the loss",
        () -> operator.get("cluster").required("Verdict").asText().equals("degraded"));
    zone.forEach(cluster::relaunch);
    zone.forEach(node -> assertTrue(cluster.nodes().get(node).awaitReady()));
    awaitSafe("the zone is back");
  }

  private void remove(List<Integer> nodes, Writers writers) {
    nodes.forEach(node -> operator.command(0, "cluster drain node" + node));
    Patience.await(
        () -> "the nodes are drained: " + operator.groups(),
        () ->
            operator.groups().values().stream()
                .allMatch(group ->
                    group.isLed()
                        && !nodes.contains(group.leader())
                        && (group.id() == 0 || Collections.disjoint(group.replicas(), nodes))));
    operator.avoid(Set.copyOf(nodes));
    for (int node : nodes) {
      assertEquals(0, cluster.nodes().get(node).terminate());
      operator.command(0, "cluster remove node" + node);
    }
    awaitSafe("nine nodes");
    writers.awaitMore(KEYS);
  }

  private void awaitSafe(String step) {
    operator.awaitHealthy();
    Patience.await(
        () -> "any zone may fail: " + operator.get("cluster").path("Tolerance"),
        () -> operator.get("cluster").at("/Tolerance/Survives").asText().endsWith("or zone"));
    print(step);
  }

  /** What an idle node uses, on average. */
  private void printCosts() {
    long start = System.nanoTime();
    double cpuBefore = cpuMillis();
    Patience.await("ten seconds", () -> System.nanoTime() - start > 10e9);
    double cpu = (cpuMillis() - cpuBefore) / (double) (System.nanoTime() - start) * 1e9 / NODES;
    long resident = 0;
    long threads = 0;
    long sockets = 0;
    for (ServerProcess node : cluster.nodes()) {
      resident += node.residentBytes().orElseThrow() >> 20;
      threads += entries(node, "task").size();
      sockets += entries(node, "fd").stream().filter(TwelveNodesTest::isSocket).count();
    }
    print(
        "an idle node: %.0f ms of processor time a second, %d MiB, %d threads, %d sockets"
            .formatted(cpu, resident / NODES, threads / NODES, sockets / NODES));
  }

  private double cpuMillis() {
    return cluster.nodes().stream()
        .map(node -> ProcessHandle.of(node.pid()).orElseThrow().info().totalCpuDuration())
        .mapToLong(time -> time.orElseThrow().toMillis())
        .sum();
  }

  private static List<Path> entries(ServerProcess node, String directory) {
    try (Stream<Path> entries = Files.list(Path.of("/proc/" + node.pid(), directory))) {
      return entries.toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static boolean isSocket(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
    } catch (IOException closed) {
      return false;
    }
  }

  private void print(String line) {
    System.out.println(Duration.ofNanos(System.nanoTime() - began).toSeconds() + " s: " + line);
  }
}
