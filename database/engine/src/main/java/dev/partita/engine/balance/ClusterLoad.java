package dev.partita.engine.balance;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.Membership;
import java.util.List;

/**
 * Everything that the planner knows.
 *
 * @param membership its placements name only nodes of {@code nodes}
 * @param initialGroups how many data groups the cluster was founded with
 * @param nodes the active nodes, ordered by id
 * @param groups the data groups that are not retired, ordered by id
 */
record ClusterLoad(
    Membership membership, int initialGroups, List<Node> nodes, List<GroupLoad> groups) {

  /** An active node. */
  record Node(NodeId id, int processors, boolean isShortOfSpace) {}
}
