package dev.partita.server;

import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.cluster.ClusterSeat;
import dev.partita.server.migration.Format1Migration;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import dev.partita.storage.rocksdb.MissingLog;

/**
 * Implements {@code partita cluster adopt}: makes the data directory of a server without a cluster
 * that of the first node of one. Format 1 is migrated first, and nothing else changes; other nodes
 * copy its data when they join.
 */
public final class ClusterAdoption {
  private ClusterAdoption() {}

  /**
   * Adopts the directory that {@code configuration} names. No server may use it.
   *
   * @throws dev.partita.storage.StorageException if that is not possible; the message is one line
   *     for the operator
   */
  public static void run(NodeConfiguration configuration) {
    ClusterConfiguration cluster = configuration.cluster();
    if (cluster == null || configuration.dataDirectory() == null) {
      throw new DataDirectoryException(
          "the configuration names no cluster, or no data directory", null);
    }
    try (DataDirectory directory =
        Format1Migration.open(configuration.dataDirectory(), configuration.formats())) {
      String owner = directory.owner();
      if (owner != null) {
        throw new DataDirectoryException(
            directory.path() + " belongs to a node of a cluster already: " + owner, null);
      }
      if (directory.replicationGroupIds().isEmpty()) {
        throw new DataDirectoryException(
            directory.path() + " is empty: partita start needs no adoption for that", null);
      }
      // A replica does not make these checks: it has the replicated log and its peers.
      MissingStores.checkDirectory(directory);
      directory.replicationGroupIds().forEach(id -> MissingLog.check(directory.groupDirectory(id)));
      new ClusterSeat(cluster.cluster(), cluster.node(), 1, ClusterSeat.Founding.ALONE)
          .write(directory);
    }
  }
}
