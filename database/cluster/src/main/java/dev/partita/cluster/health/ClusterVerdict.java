package dev.partita.cluster.health;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import dev.partita.engine.membership.PlacementPlan;
import dev.partita.engine.membership.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The health of a cluster in one word, with its reasons and the operator's next step.
 *
 * @param verdict {@code unavailable} if a group has no leader; {@code degraded} if a node or a
 *     replica is missing or behind; otherwise {@code healthy}
 */
public record ClusterVerdict(String verdict, List<String> problems, String nextStep) {
  /** A replica with less lag counts as caught up. An idle follower's lag is up to a heartbeat. */
  static final long CAUGHT_UP_MILLIS = 2_000;

  /**
   * What a node reports about one replica.
   *
   * @param voters the number of voters in its configuration; 0 if not reported
   */
  public record Replica(
      boolean leads, boolean votes, int voters, long millisBehind, @Nullable String fault) {}

  /**
   * Judges the replicas, by node and group, of the nodes that responded. While disks hold placement
   * back, no further moves are expected.
   *
   * @param isFinalizeDue whether all nodes read a newer format than the cluster uses
   */
  public static ClusterVerdict of(
      Membership membership,
      Map<NodeId, Map<Integer, Replica>> reports,
      boolean isShortOfSpace,
      boolean isFinalizeDue) {
    List<String> problems = new ArrayList<>();
    List<String> down = downNodes(membership, reports.keySet());
    down.forEach(node -> problems.add("node " + node + " does not respond"));
    boolean isAvailable = true;
    boolean hasQuorums = true;
    Map<Integer, Placement> placements =
        new TreeMap<>(
            isShortOfSpace ? membership.placements() : placements(membership, reports.keySet()));
    for (Map.Entry<Integer, Placement> placed : placements.entrySet()) {
      int group = placed.getKey();
      if (membership.state(group) == GroupStatus.State.FOUNDING) {
        continue; // It holds no data, and is abandoned if its founding fails.
      }
      List<NodeId> wanted = placed.getValue().nodes();
      List<Replica> replicas =
          reports.values().stream()
              .map(groups -> groups.get(group))
              .filter(Objects::nonNull)
              .toList();
      Replica leader = replicas.stream().filter(Replica::leads).findFirst().orElse(null);
      if (leader == null) {
        long intact = replicas.stream().filter(Replica::votes).count();
        int voters =
            replicas.stream()
                .mapToInt(Replica::voters)
                .filter(count -> count > 0)
                .max()
                .orElse(wanted.size());
        problems.add(
            "group %d has no leader: %d of %d voters are up and intact"
                .formatted(group, intact, voters));
        isAvailable = false;
        hasQuorums &= 2 * intact > voters;
      } else if (leader.voters != 0 && leader.voters != wanted.size()) {
        problems.add(
            "group %d is changing from %d to %d voters"
                .formatted(group, leader.voters, wanted.size()));
      }
      new TreeMap<>(reports)
          .forEach((node, groups) -> {
            String problem =
                group == 0 || wanted.contains(node)
                    ? problem(groups.get(group), wanted.contains(node), leader != null)
                    : null;
            if (problem != null) {
              problems.add("group %d: the replica on %s %s".formatted(group, node, problem));
            }
          });
    }
    if (problems.isEmpty()) {
      return ofPlacements(
          membership, placements, isShortOfSpace ? "limits" : "replica limit", isFinalizeDue);
    }
    return new ClusterVerdict(
        isAvailable ? "degraded" : "unavailable",
        problems,
        down.size() == 1
                && problems.size() == 1
                && isDrained(membership, new NodeId(down.getFirst()))
            ? "run 'partita cluster remove %s', or start it again".formatted(down.getFirst())
            : nextStep(down, isAvailable, hasQuorums));
  }

  private static List<String> downNodes(Membership membership, Set<NodeId> responding) {
    return membership.members().stream()
        .map(ClusterNode::id)
        .filter(id -> !responding.contains(id))
        .map(NodeId::text)
        .toList();
  }

  private static boolean isDrained(Membership membership, NodeId id) {
    ClusterNode node = membership.find(id);
    return node != null
        && node.state() == ClusterNode.State.DRAINING
        && membership.placements().values().stream()
            .noneMatch(placed -> placed.nodes().contains(id));
  }

  /** The verdict if every replica is where it is placed: the placements may still lack some. */
  private static ClusterVerdict ofPlacements(
      Membership membership,
      Map<Integer, Placement> placements,
      String limit,
      boolean isFinalizeDue) {
    long active =
        membership.members().stream()
            .filter(node -> node.state() == ClusterNode.State.ACTIVE)
            .count();
    List<String> problems = new ArrayList<>();
    placements.forEach((group, placement) -> {
      int replicas = placement.nodes().size();
      if (replicas < Math.min(3, active) && membership.state(group) != GroupStatus.State.FOUNDING) {
        problems.add(
            "group %d has only %d replicas: the other nodes are at their %s"
                .formatted(group, replicas, limit));
      }
    });
    if (!problems.isEmpty()) {
      return new ClusterVerdict(
          "degraded", problems, "add a node or retire groups, and stop no node until then");
    }
    List<String> zoneProblems = zoneProblems(membership, placements, limit);
    if (!zoneProblems.isEmpty()) {
      return new ClusterVerdict(
          "degraded", zoneProblems, "add a node in a zone that is full, or retire groups");
    }
    return new ClusterVerdict(
        "healthy", problems, nextStepIfHealthy(membership, active, isFinalizeDue));
  }

  private static String nextStepIfHealthy(
      Membership membership, long active, boolean isFinalizeDue) {
    for (ClusterNode node : membership.members()) {
      if (active < 3
          && node.state() == ClusterNode.State.DRAINING
          && !isDrained(membership, node.id())) {
        return "add a node, or run 'partita cluster keep %s': no node can take its replicas"
            .formatted(node.id());
      }
    }
    if (membership.members().size() < 3) {
      return "add nodes: it takes three to tolerate the loss of one";
    }
    return (isFinalizeDue ? "finalize, unless you may roll back" : "none")
        + "; one node at a time may be stopped";
  }

  private static List<String> zoneProblems(
      Membership membership, Map<Integer, Placement> placements, String limit) {
    List<String> problems = new ArrayList<>();
    if (Zones.areEnough(membership)) {
      placements.forEach((group, placement) -> {
        String zone =
            Zones.critical(
                placement.nodes().stream().map(membership::find).filter(Objects::nonNull).toList());
        if (zone != null && membership.state(group) != GroupStatus.State.FOUNDING) {
          problems.add(
              "group %d depends on zone %s: the nodes of other zones are at their %s"
                  .formatted(group, zone, limit));
        }
      });
    }
    return problems;
  }

  /**
   * Includes the moves that a join or a drain is about to cause, which are stored a moment later.
   */
  private static Map<Integer, Placement> placements(Membership membership, Set<NodeId> up) {
    return up.size() < membership.members().size()
        ? membership.placements()
        : PlacementPlan.next(membership, 0, List.of()).placements();
  }

  private static @Nullable String problem(
      @Nullable Replica replica, boolean shouldVote, boolean hasLeader) {
    if (replica != null && replica.fault != null) {
      return "is fenced: " + replica.fault;
    }
    if (replica == null || (shouldVote && !replica.votes)) {
      return "does not vote yet";
    }
    return hasLeader && replica.millisBehind > CAUGHT_UP_MILLIS ? "is catching up" : null;
  }

  private static String nextStep(List<String> down, boolean isAvailable, boolean hasQuorums) {
    String start = "start " + String.join(", ", down);
    if (!hasQuorums) {
      return "delete nothing; "
          + (down.isEmpty()
              ? "wait for running repairs. If there are none"
              : start + " with the existing data. If that is impossible")
          + ", run 'partita cluster recover'";
    }
    if (!isAvailable) {
      return "wait for the election; if this persists, check the network and the disks";
    }
    return (down.isEmpty() ? "wait for the replicas to catch up" : start)
        + ", and stop no other node until then";
  }
}
