package dev.partita.engine.placement;

import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.placement.GroupHosts.Capacity;
import java.util.List;

/** The stores of a node, as far as groups are added and retired. All methods may block. */
public interface HostedGroups {

  /** What this node can carry, and what it has. */
  Capacity capacity();

  /**
   * Creates the replica of a new group and adds it to the node's groups.
   *
   * @param voters none on a single server
   * @throws dev.partita.storage.StorageException if it is refused or fails, such as when this node
   *     has files of that group, or is not among the voters
   */
  void found(int group, List<ClusterNode> voters);

  /** Whether the replica of a group votes, knows a leader, and has the members in its log. */
  boolean isEstablished(int group);

  /** Closes the replica of a retired group, if there is one, and deletes whatever is left of it. */
  void discard(int group);
}
