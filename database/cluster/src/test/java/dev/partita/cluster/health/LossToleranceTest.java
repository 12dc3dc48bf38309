package dev.partita.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.NodeId;
import dev.partita.cluster.health.ClusterVerdict.Replica;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The first letter of a node's name is its zone. */
class LossToleranceTest {
  private Membership membership = Membership.NONE;
  private final Map<NodeId, Map<Integer, Replica>> reports = new HashMap<>();

  private static List<NodeId> ids(String names) {
    return Stream.of(names.split(" ")).map(NodeId::new).toList();
  }

  private Map<Integer, Replica> report(NodeId node) {
    return Objects.requireNonNull(reports.get(node));
  }

  /** Places the groups, from 0 on, and lets all nodes report that. */
  private void run(String nodes, String... groups) {
    for (NodeId id : ids(nodes)) {
      String zone = id.text().substring(0, 1);
      membership =
          membership.with(new ClusterNode(id, 1, 1, zone, "h", 1, ClusterNode.State.ACTIVE));
      reports.put(id, new HashMap<>(Map.of(0, new Replica(false, false, 0, 0, null))));
    }
    for (int group = 0; group < groups.length; group++) {
      List<NodeId> voters = ids(groups[group]);
      membership = membership.with(group, new Placement(voters));
      for (NodeId id : voters) {
        report(id)
            .put(group, new Replica(id.equals(voters.getFirst()), true, voters.size(), 0, null));
      }
    }
  }

  private String survives() {
    return LossTolerance.of(membership, reports).text();
  }

  @Test
  void eachLossLeavesLessToLose() {
    run("a1 a2 b1 c1", "a1 b1 c1", "a2 b1 c1");
    assertEquals("the loss of any one node or zone", survives());
    reports.remove(new NodeId("a2"));
    assertEquals(
        new LossTolerance(List.of("b1", "c1"), List.of("b", "c")),
        LossTolerance.of(membership, reports));
    assertEquals("not the loss of node b1 or c1", survives());
    report(new NodeId("b1")).put(1, new Replica(false, true, 3, 0, "damaged"));
    assertEquals("not the loss of node a1 or b1 or c1", survives());
  }

  @Test
  void theFourthVoterOfAReplacementIsReported() {
    run("a1 a2 b1 c1", "a1 b1 c1", "a1 a2 b1 c1");
    membership = membership.with(1, new Placement(ids("a2 b1 c1")));
    assertEquals("the loss of any one node, but not of zone a", survives());
  }

  @Test
  void twoZonesAreHealthyButOneIsCritical() {
    run("a1 a2 b1", "a1 a2 b1", "b1 a1 a2");
    assertEquals("the loss of any one node, but not of zone a", survives());
    assertEquals(
        "healthy",
        ClusterVerdict.of(
                membership, reports, /* isShortOfSpace= */ false, /* isFinalizeDue= */ false)
            .verdict());
  }

  @Test
  void aFullZoneDegradesTheCluster() {
    run("a1 a2 b1 c1", "c1 a1 b1", "a2 b1 c1", "b1 a1 a2");
    membership =
        membership.with(Objects.requireNonNull(membership.find(new NodeId("c1"))).limitedTo(1));
    ClusterVerdict verdict =
        ClusterVerdict.of(
            membership, reports, /* isShortOfSpace= */ false, /* isFinalizeDue= */ false);
    assertEquals("degraded", verdict.verdict());
    assertEquals(
        List.of("group 2 depends on zone a: the nodes of other zones are at their replica limit"),
        verdict.problems());
  }
}
