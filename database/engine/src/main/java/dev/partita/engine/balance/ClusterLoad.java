package dev.partita.engine.balance;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.DiskUse;
import dev.partita.engine.membership.Membership;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the planner knows.
 *
 * @param membership the placements of groups that are not excluded name only {@code nodes}
 * @param initialGroups how many data groups the cluster was founded with
 * @param nodes the active nodes that report, ordered by id
 * @param groups the data groups that are not retired, ordered by id
 * @param excluded the degraded groups, by id. They count for their nodes, but take part in no step
 */
record ClusterLoad(
    Membership membership,
    int initialGroups,
    List<Node> nodes,
    List<GroupLoad> groups,
    Map<Integer, Exclusion> excluded,
    DiskUse disks,
    Outlook outlook) {

  /**
   * What is known of the groups that will be needed, beyond all measurements.
   *
   * @param requestedLoad the provisioned or warm throughput of all tables and indexes
   * @param isLoading whether a restore or import is filling a table
   * @param isGroupCountSet whether the operator has chosen the number of groups
   */
  record Outlook(double requestedLoad, boolean isLoading, boolean isGroupCountSet) {}

  /** A degraded group. Without a {@code leader}, its size and load are unknown. */
  record Exclusion(@Nullable NodeId leader) {}

  /** The groups that steps may involve. */
  Stream<GroupLoad> includedGroups() {
    return groups.stream().filter(group -> !excluded.containsKey(group.id()));
  }

  /** An active node. */
  record Node(NodeId id, int processors, boolean isShortOfSpace, boolean hasHeadroom) {}
}
