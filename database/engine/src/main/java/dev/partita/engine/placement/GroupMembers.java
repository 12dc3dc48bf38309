package dev.partita.engine.placement;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The members of a replicated group, as this node's replica sees them and, if it leads, changes
 * them.
 */
public interface GroupMembers {

  /** Whether this node leads the group. */
  boolean isLeading();

  /** Those that vote, as far as this replica knows. */
  Set<Replica> voters();

  /** Those that only follow. */
  Set<Replica> learners();

  /**
   * Gives the group other members, if this node leads it. New ones catch up before they count.
   *
   * @return done when the change is; fails if it was not made, and can then be repeated
   */
  CompletableFuture<@Nullable Void> change(
      Collection<ClusterNode> voters, Collection<ClusterNode> learners);

  /** On the leader: whether a voter has recently been much slower than the others. */
  default boolean isSlow(ClusterNode voter) {
    return false;
  }

  /** Whether a node is known to have a full disk. */
  default boolean hasFullDisk(ClusterNode node) {
    return false;
  }

  /** Whether {@code node} is known to have fewer broken links to running nodes than the other. */
  default boolean isBetterConnected(ClusterNode node, ClusterNode other) {
    return false;
  }

  /** Whether the operator wants this node to keep the leadership. */
  default boolean isPinned() {
    return false;
  }

  /** Has another voter lead, if it has caught up. Returns whether it does. */
  CompletableFuture<Boolean> handOver(ClusterNode to);

  /**
   * Whether the group has removed this replica for certain, so that it may be deleted. Waits some
   * seconds for an answer.
   *
   * @param others nodes that may lead the group
   */
  boolean isRemoved(Collection<ClusterNode> others);

  /**
   * A replica is that of one incarnation of a node: what comes after a lost disk is another one.
   */
  record Replica(NodeId node, int incarnation) {
    static Replica of(ClusterNode node) {
      return new Replica(node.id(), node.incarnation());
    }
  }
}
