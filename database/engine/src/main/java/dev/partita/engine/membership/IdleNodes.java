package dev.partita.engine.membership;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.Layout.Holder;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.IntPredicate;

/**
 * Keeps a node from leading no data group while another leads two, because writes and bulk jobs run
 * on those leaders. The counts of {@link CountRange} allow that, since they include the metadata
 * group. Three nodes are left to the balancer: each of them applies every write anyway.
 */
final class IdleNodes {
  /** A node that could take over a group from its leader. */
  private record Handover(int group, NodeId to) {}

  private IdleNodes() {}

  /** Whether {@link #fill} would undo this move of a data group's leader. */
  static boolean wouldUndo(Layout layout, NodeId from, NodeId to) {
    return applies(layout) && dataGroups(layout, from) == 1 && dataGroups(layout, to) > 0;
  }

  /** Gives each idle node a data group, if one is to spare. */
  static void fill(Layout layout, IntPredicate isMovable) {
    if (applies(layout)) {
      for (Holder holder : List.copyOf(layout.available())) {
        if (dataGroups(layout, holder.id()) == 0) {
          fill(layout, holder.id(), isMovable);
        }
      }
    }
  }

  private static boolean applies(Layout layout) {
    return layout.available().size() > Layout.REPLICAS;
  }

  private static int dataGroups(Layout layout, NodeId node) {
    return layout.holder(node).leaderships - (layout.nodes(0).indexOf(node) == 0 ? 1 : 0);
  }

  /** It may have no replica of a spare group, so this finds the shortest chain of handovers. */
  private static void fill(Layout layout, NodeId idle, IntPredicate isMovable) {
    Map<NodeId, Handover> byGiver = new HashMap<>();
    Queue<NodeId> takers = new ArrayDeque<>(List.of(idle));
    for (NodeId taker = takers.poll(); taker != null; taker = takers.poll()) {
      for (int group : layout.holder(taker).groups) {
        NodeId giver = layout.nodes(group).getFirst();
        if (group == 0
            || !isMovable.test(group)
            || !layout.holder(giver).isAvailable
            || byGiver.putIfAbsent(giver, new Handover(group, taker)) != null) {
          continue;
        }
        if (dataGroups(layout, giver) > 1) {
          for (Handover next = byGiver.get(giver); next != null; next = byGiver.get(next.to)) {
            layout.moveLeader(next.group, next.to);
          }
          return;
        }
        takers.add(giver);
      }
    }
  }
}
