package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.nemesis.PacketFilter.Rule;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While one link or port is broken, the cluster serves every key, and each node says why. */
@Tag("slow")
class PartialPartitionTest {
  private static final int NODES = Integer.getInteger("partita.partition.nodes", 3);
  private static final int GROUPS = 3;
  private static final int KEYS = 12;
  private static final Duration REQUEST_MAX = Duration.ofSeconds(10);
  private static final String INDEXED_TABLE =
      """
      {'TableName':'indexed','BillingMode':'PAY_PER_REQUEST',
       'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
                               {'AttributeName':'g','AttributeType':'S'}],
       'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
       'GlobalSecondaryIndexes':[{'IndexName':'byG','Projection':{'ProjectionType':'ALL'},
                                  'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]}]}
      """;

  @TempDir Path directory;
  private ServerCluster cluster;
  private Control control;
  private Liveness liveness;
  private int items;

  @Test
  void aBrokenLinkOrPortOfALeader() throws Exception {
    survive(LinkFaults.LINK, LinkFaults.PEER_PORT_INBOUND, LinkFaults.RAFT_PORT_INBOUND);
  }

  @Tag("long")
  @Test
  void everyLinkFault() throws Exception {
    survive(LinkFaults.values());
  }

  private void survive(LinkFaults... faults) throws Exception {
    PacketFilter network = PacketFilter.make(NODES, directory);
    assumeTrue(network != null, "no network that can be cut");
    List<Host> hosts = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      hosts.add(network.host(node));
    }
    try (network;
        ServerCluster started =
            ServerCluster.start(hosts, directory, "--replication-groups", "" + GROUPS)) {
      cluster = started;
      control = new Control(cluster);
      liveness = new Liveness(cluster);
      Patience.await(
          "the table exists",
          () -> {
            control.call(0, "CreateTable", INDEXED_TABLE, REQUEST_MAX);
            return indexHolds(0, 0);
          });
      for (LinkFaults fault : faults) {
        liveness.awaitHealthy();
        List<Integer> ends = spreadLeaders(fault == faults[0]);
        List<Rule> rules = fault.rules(cluster, ends.get(0), ends.get(1));
        network.add(rules);
        check(fault, ends.getFirst());
        network.remove(rules);
      }
      liveness.awaitHealthy();
    }
  }

  /** Returns two nodes that lead data groups. The first one also leads the metadata group. */
  private List<Integer> spreadLeaders(boolean checksRefusals) throws Exception {
    int first = lead(0, -1);
    int second = -1;
    boolean leadsData = false;
    for (int group = 1; group <= GROUPS; group++) {
      if (!leadsData && tryToLead(first, group)) {
        leadsData = true;
      } else {
        second = lead(group, first);
      }
    }
    if (checksRefusals) {
      assertTrue(run("lead", "nobody", "1").output().contains("not a voter of group 1"));
      assertTrue(run("lead", "node0", "99").output().contains("there is no group 99"));
    }
    return List.of(first, second);
  }

  private int lead(int group, int excluded) throws Exception {
    for (int node = 0; node < NODES; node++) {
      if (node != excluded && tryToLead(node, group)) {
        return node;
      }
    }
    throw new AssertionError("group " + group + " has no voter");
  }

  /** Returns false if the node is not a voter of the group. */
  private boolean tryToLead(int node, int group) throws Exception {
    long start = System.nanoTime();
    while (true) {
      CommandRun run = run("lead", Control.name(node), "" + group);
      if (run.exitCode() == 0 || run.output().contains("not a voter")) {
        return run.exitCode() == 0;
      }
      assertTrue(System.nanoTime() - start < Patience.MAX.toNanos(), run.output());
      Patience.pause();
    }
  }

  private CommandRun run(String command, String node, String group) throws Exception {
    String endpoint = "--endpoint=" + cluster.nodes().getLast().address();
    return CommandRun.of("cluster", command, node, group, endpoint);
  }

  private void check(LinkFaults fault, int victim) throws Exception {
    long start = System.nanoTime();
    List<Integer> ready = liveness.awaitServing();
    System.out.printf(
        "%s: nodes %s serve after %.1f s%n", fault, ready, (System.nanoTime() - start) / 1e9);
    for (int node = 0; node < NODES; node++) {
      awaitExplanation(node, victim);
    }
    Patience.await(
        "the node with the broken link leads nothing",
        () -> !control.leaders(victim).contains(Control.name(victim)));
    ready = liveness.awaitServing();
    for (int key = 0; key < KEYS; key++) {
      int node = ready.get(key % ready.size());
      String item =
          "{'TableName':'indexed','Item':{'p':{'S':'%1$d'},'g':{'S':'g%1$d'}}}".formatted(items++);
      Patience.await("a put", () -> succeeded(control.call(node, "PutItem", item, REQUEST_MAX)));
    }
    for (int node : ready) {
      Patience.await("the index converges", () -> indexHolds(node, items));
    }
    liveness.write(ready.getFirst());
    System.out.printf(
        "%s: all checks ended after %.1f s%n", fault, (System.nanoTime() - start) / 1e9);
    assertEquals(
        List.of(),
        IntStream.range(0, NODES).filter(node -> control.problems(node) == null).boxed().toList(),
        "the nodes that report a healthy cluster");
  }

  private void awaitExplanation(int asked, int victim) {
    Liveness.await(() -> {
      String step = control.status(asked).flatMap(json -> json.text("NextStep")).orElse("");
      return step.startsWith("check the network") && step.contains(Control.name(victim))
          ? null
          : step + ", after " + control.problems(asked);
    });
  }

  private boolean indexHolds(int node, int count) {
    HttpResponse<String> scan =
        control.call(
            node,
            "Scan",
            "{'TableName':'indexed','IndexName':'byG','Select':'COUNT'}",
            REQUEST_MAX);
    return succeeded(scan) && scan.body().matches(".*\"Count\":" + count + "[,}].*");
  }

  private static boolean succeeded(HttpResponse<String> response) {
    return response != null && response.statusCode() == 200;
  }
}
