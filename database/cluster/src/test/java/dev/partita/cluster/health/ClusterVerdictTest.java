package dev.partita.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.NodeId;
import dev.partita.cluster.health.ClusterVerdict.Replica;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.GroupStatus.State;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterVerdictTest {
  private static final List<NodeId> NODES = Stream.of("a", "b", "c").map(NodeId::new).toList();

  /** Groups 0 and 1, and group 2 in a state. */
  private static Membership withSecondGroup(State state) {
    Membership membership = Membership.NONE;
    for (NodeId id : NODES) {
      membership =
          membership.with(new ClusterNode(id, 1, 1, id.text(), "h", 1, ClusterNode.State.ACTIVE));
    }
    for (int group = 0; group <= 2; group++) {
      membership = membership.with(group, new Placement(NODES));
    }
    return membership.with(2, GroupStatus.NEW.in(state));
  }

  private static String verdict(Membership membership, int... reportedGroups) {
    Map<NodeId, Map<Integer, Replica>> reports = new HashMap<>();
    for (NodeId node : NODES) {
      Map<Integer, Replica> replicas = new HashMap<>();
      for (int group : reportedGroups) {
        replicas.put(group, new Replica(node.equals(NODES.getFirst()), true, 3, 0, null));
      }
      reports.put(node, replicas);
    }
    return ClusterVerdict.of(
            membership, reports, /* isShortOfSpace= */ false, /* isFinalizeDue= */ false)
        .verdict();
  }

  @Test
  void aFoundingGroupNeedsNoReplicas() {
    assertEquals("healthy", verdict(withSecondGroup(State.FOUNDING), 0, 1));
    assertEquals("unavailable", verdict(withSecondGroup(State.READY), 0, 1));
  }

  @Test
  void aGroupThatLacksRoomForItsThirdReplicaIsDegraded() {
    Membership full = withSecondGroup(State.READY).with(2, new Placement(NODES.subList(0, 2)));
    full = full.with(full.find(NODES.getLast()).limitedTo(1));
    Map<NodeId, Map<Integer, Replica>> reports = new HashMap<>();
    for (NodeId node : NODES) {
      boolean leads = node.equals(NODES.getFirst());
      Replica ofThree = new Replica(leads, true, 3, 0, null);
      reports.put(node, Map.of(0, ofThree, 1, ofThree, 2, new Replica(leads, true, 2, 0, null)));
    }
    ClusterVerdict verdict =
        ClusterVerdict.of(full, reports, /* isShortOfSpace= */ false, /* isFinalizeDue= */ false);
    assertEquals("degraded", verdict.verdict());
    assertEquals(
        List.of("group 2 has only 2 replicas: the other nodes are at their replica limit"),
        verdict.problems());
  }

  @Test
  void aDrainingGroupIsJudgedLikeAnyOther() {
    assertEquals("healthy", verdict(withSecondGroup(State.DRAINING), 0, 1, 2));
    assertEquals("unavailable", verdict(withSecondGroup(State.DRAINING), 0, 1));
  }

  @Test
  void aRetiredGroupLeavesAGapInTheNumbers() {
    Membership gap =
        withSecondGroup(State.RETIRED)
            .with(3, new Placement(NODES))
            .with(3, GroupStatus.NEW.in(State.READY));
    assertEquals("healthy", verdict(gap, 0, 1, 3));
  }

  @Test
  void aDrainedNodeThatHasStoppedCanBeRemoved() {
    ClusterNode drained =
        new ClusterNode(new NodeId("d"), 1, 1, "d", "h", 1, ClusterNode.State.DRAINING);
    Map<NodeId, Map<Integer, Replica>> reports = new HashMap<>();
    for (NodeId node : NODES) {
      Replica replica = new Replica(node.equals(NODES.getFirst()), true, 3, 0, null);
      reports.put(node, Map.of(0, replica, 1, replica, 2, replica));
    }
    assertEquals(
        "run 'partita cluster remove d', or start it again",
        ClusterVerdict.of(
                withSecondGroup(State.READY).with(drained),
                reports,
                /* isShortOfSpace= */ false,
                /* isFinalizeDue= */ false)
            .nextStep());
  }

  @Test
  void aDrainThatCannotFinishIsNamed() {
    Membership three = withSecondGroup(State.READY);
    Map<NodeId, Map<Integer, Replica>> reports = new HashMap<>();
    for (NodeId node : NODES) {
      Replica replica = new Replica(node.equals(NODES.getFirst()), true, 3, 0, null);
      reports.put(node, Map.of(0, replica, 1, replica, 2, replica));
    }
    ClusterNode draining =
        new ClusterNode(new NodeId("c"), 1, 1, "c", "h", 1, ClusterNode.State.DRAINING);
    assertEquals(
        "add a node, or run 'partita cluster keep c': no node can take its replicas",
        ClusterVerdict.of(
                three.with(draining),
                reports,
                /* isShortOfSpace= */ false,
                /* isFinalizeDue= */ false)
            .nextStep());
  }
}
