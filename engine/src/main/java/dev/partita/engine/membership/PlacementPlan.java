package dev.partita.engine.membership;

import dev.partita.base.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Where the replicas of groups should be: in different zones first, then few on each node, and no
 * more changes than that takes. The same input gives the same plan, and a plan that is carried out
 * needs no further change.
 */
public final class PlacementPlan {
  private static final int REPLICAS = 3;

  /** With five nodes or more, the metadata survives the loss of two at a time. */
  private static final int METADATA_REPLICAS = 5;

  private final Membership membership;

  /** Nodes that can take replicas. */
  private final Set<NodeId> available;

  private final Map<Integer, Placement> placements;

  private PlacementPlan(Membership membership, Set<NodeId> available) {
    this.membership = membership;
    this.available = available;
    this.placements = new TreeMap<>(membership.placements());
  }

  /**
   * The placements of the metadata group and of the data groups that are not retired.
   *
   * @param groups see {@link Membership#groups}
   * @param away nodes that have been out of reach for so long that others should take over
   */
  public static Membership next(Membership membership, int groups, Collection<NodeId> away) {
    List<NodeId> all = membership.members().stream().map(ClusterNode::id).toList();
    List<NodeId> available =
        membership.members().stream()
            .filter(node -> node.state() == ClusterNode.State.ACTIVE)
            .map(ClusterNode::id)
            .filter(node -> !away.contains(node))
            .toList();
    PlacementPlan plan =
        new PlacementPlan(membership, Set.copyOf(available.isEmpty() ? all : available));
    plan.complete(0);
    membership.groups(groups).forEach(plan::complete);
    plan.balance();
    plan.spreadLeaders();
    return membership.placedAs(plan.placements);
  }

  private static int replicas(int group) {
    return group == 0 ? METADATA_REPLICAS : REPLICAS;
  }

  /**
   * Replaces nodes that are gone, as far as there are others, and adds replicas that are missing.
   */
  private void complete(int group) {
    Placement present = placements.get(group);
    List<NodeId> nodes = new ArrayList<>();
    if (present != null) {
      present.nodes().stream().filter(this::isMember).forEach(nodes::add);
    }
    int replicas = replicas(group);
    for (NodeId node : List.copyOf(nodes)) {
      if (!available.contains(node)) {
        NodeId next = candidate(nodes, node, other -> true);
        if (next != null) {
          nodes.set(nodes.indexOf(node), next);
          put(group, nodes);
        }
      }
    }
    if (nodes.stream().filter(available::contains).count() >= REPLICAS) {
      // They would count for majorities without taking part.
      nodes.removeIf(node -> !available.contains(node));
    }
    while (nodes.size() > replicas) {
      nodes.remove(leastNeeded(nodes));
    }
    for (NodeId next = candidate(nodes, null, other -> true);
        nodes.size() < replicas && next != null;
        next = candidate(nodes, null, other -> true)) {
      nodes.add(next);
      put(group, nodes);
    }
    spreadOverZones(nodes);
    put(group, nodes);
  }

  private void put(int group, List<NodeId> nodes) {
    if (!nodes.isEmpty()) {
      placements.put(group, new Placement(nodes));
    }
  }

  private boolean isMember(NodeId node) {
    ClusterNode known = membership.find(node);
    return known != null && known.isMember();
  }

  private NodeId leastNeeded(List<NodeId> nodes) {
    return nodes.stream()
        .max(
            Comparator.comparing((NodeId node) -> !available.contains(node))
                .thenComparing(node -> sharesZone(node, nodes))
                .thenComparingLong(this::load)
                .thenComparing(Comparator.naturalOrder()))
        .orElseThrow();
  }

  /** Gives a group a replica in another zone if two of its replicas share one. */
  private void spreadOverZones(List<NodeId> nodes) {
    for (NodeId node : List.copyOf(nodes)) {
      if (sharesZone(node, nodes)) {
        NodeId next = candidate(nodes, node, other -> !isInZoneOfAny(other, nodes));
        if (next != null) {
          nodes.set(nodes.indexOf(node), next);
        }
      }
    }
  }

  /**
   * The best node for one more replica; null if there is none.
   *
   * @param gone whose replica it takes; null if it takes none
   */
  private @Nullable NodeId candidate(
      List<NodeId> nodes, @Nullable NodeId gone, Predicate<NodeId> fits) {
    List<NodeId> others = nodes.stream().filter(node -> !node.equals(gone)).toList();
    return available.stream()
        .filter(node -> !nodes.contains(node))
        .filter(fits)
        .min(
            Comparator.comparing((NodeId node) -> isInZoneOfAny(node, others))
                .thenComparingLong(this::load)
                .thenComparing(Comparator.naturalOrder()))
        .orElse(null);
  }

  private String zone(NodeId node) {
    return Objects.requireNonNull(membership.find(node)).zone();
  }

  private boolean isInZoneOfAny(NodeId node, List<NodeId> nodes) {
    return nodes.stream().anyMatch(other -> zone(other).equals(zone(node)));
  }

  private boolean sharesZone(NodeId node, List<NodeId> nodes) {
    return isInZoneOfAny(node, nodes.stream().filter(other -> !other.equals(node)).toList());
  }

  private long load(NodeId node) {
    return placements.values().stream().filter(group -> group.nodes().contains(node)).count();
  }

  private long leaderships(NodeId node) {
    return placements.values().stream().filter(group -> group.first().equals(node)).count();
  }

  /** Moves replicas from nodes with many to nodes with few, as long as that keeps the zones. */
  private void balance() {
    List<NodeId> byLoad = new ArrayList<>(available);
    boolean moved = true;
    while (moved) {
      moved = false;
      byLoad.sort(Comparator.comparingLong(this::load).thenComparing(Comparator.naturalOrder()));
      for (int most = byLoad.size() - 1; most > 0 && !moved; most--) {
        for (int least = 0; least < most && !moved; least++) {
          moved = moveOne(byLoad.get(most), byLoad.get(least));
        }
      }
    }
  }

  private boolean moveOne(NodeId from, NodeId to) {
    if (load(from) - load(to) < 2) {
      return false;
    }
    for (Map.Entry<Integer, Placement> group : placements.entrySet()) {
      List<NodeId> nodes = group.getValue().nodes();
      List<NodeId> others = nodes.stream().filter(node -> !node.equals(from)).toList();
      if (nodes.contains(from)
          && !nodes.contains(to)
          && (!isInZoneOfAny(to, others) || isInZoneOfAny(from, others))) {
        group.setValue(group.getValue().replace(from, to));
        return true;
      }
    }
    return false;
  }

  /** Has each available node lead about as many groups as the others. */
  private void spreadLeaders() {
    boolean changed = true;
    while (changed) {
      changed = false;
      for (Map.Entry<Integer, Placement> group : placements.entrySet()) {
        Placement next = betterLed(group.getValue());
        changed |= !next.equals(group.getValue());
        group.setValue(next);
      }
    }
  }

  private Placement betterLed(Placement placement) {
    NodeId first = placement.first();
    NodeId fewest =
        placement.nodes().stream()
            .filter(available::contains)
            .min(Comparator.comparingLong(this::leaderships))
            .orElse(first);
    return !available.contains(first) || leaderships(first) - leaderships(fewest) >= 2
        ? placement.ledBy(fewest)
        : placement;
  }
}
