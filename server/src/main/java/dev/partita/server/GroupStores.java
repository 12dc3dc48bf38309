package dev.partita.server;

import dev.partita.engine.membership.ClusterNode;
import dev.partita.replication.ReplicationLog;
import dev.partita.storage.KeyValueStore;
import java.util.List;

/**
 * Opens what this node's replica of a group consists of, and closes all of it in the end. The
 * groups that {@link #expect} announces may be opened concurrently; later ones, one at a time.
 */
interface GroupStores extends AutoCloseable {

  /** Divides the budgets among the data groups that are opened at the start. */
  void expect(int dataGroups);

  /** Opens a group. */
  Opened open(int groupId);

  /**
   * Opens a group that is new.
   *
   * @param voters found it together; none on a single server
   */
  Opened found(int groupId, List<ClusterNode> voters);

  /** See {@link dev.partita.engine.placement.HostedGroups#isEstablished}. */
  boolean isEstablished(int groupId);

  /** Closes a replica, if it is open, and deletes all that it holds. */
  void delete(int groupId);

  /** Deletes what repairs of a deleted replica have set aside. */
  default void deleteLeftovers(int groupId) {}

  /** Closes the logs, then the stores. */
  @Override
  void close();

  /** A store and the log that changes it. */
  record Opened(KeyValueStore store, ReplicationLog log) {}
}
