package dev.partita.engine.placement;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What the metadata leader asks of nodes, itself included, to add and retire groups. No method
 * blocks. Each future completes within a minute, and fails with a reason for the operator.
 */
public interface GroupHosts {

  /** What a node can carry, and what it has. */
  CompletableFuture<Capacity> capacity(NodeId node);

  /**
   * Has a node create its replica of a new group. The request must never be sent twice: it is the
   * only thing that lets an empty replica vote.
   *
   * @param voters the same for each of them; none on a single server
   */
  CompletableFuture<Boolean> found(NodeId node, int group, List<ClusterNode> voters);

  /** The state of a node's replica of a group. */
  CompletableFuture<ReplicaState> inspect(NodeId node, int group);

  /**
   * The limits of a node.
   *
   * @param replicasMax how many replicas of data groups its memory allows
   * @param lastGroup the highest id in its data directory
   */
  record Capacity(int replicasMax, int lastGroup) {}

  /** How far a replica is. The names are sent between nodes. */
  enum ReplicaState {
    /** There is none, or it does not vote, or knows no leader. */
    ABSENT,
    /** It votes and follows a leader. */
    FOLLOWING,
    /** It leads, and the group may hold partitions or unfinished transactions. */
    LEADING,
    /** It leads, and the group certainly holds neither. */
    LEADING_EMPTY
  }
}
