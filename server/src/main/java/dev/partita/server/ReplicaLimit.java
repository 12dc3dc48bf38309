package dev.partita.server;

import org.jspecify.annotations.Nullable;

/** How many replicas of data groups a node can carry in each of its regions. */
final class ReplicaLimit {
  /** Every node carries as many as a database could have before groups were added online. */
  private static final int REPLICAS_MIN = NodeConfiguration.REPLICATION_GROUPS_MAX;

  /** Each replica has several threads, and must fit in the brief status of its node. */
  private static final int REPLICAS_MAX = 500;

  private static final int FILES_PER_REPLICA = 32;
  private static final int VOTERS = 3;

  private ReplicaLimit() {}

  static int of(NodeConfiguration node, int regions) {
    long byMemory = node.memory().replicasMax();
    long byFiles = node.dataFilesMax() / FILES_PER_REPLICA;
    return Math.clamp(Math.min(byMemory, byFiles) / regions, REPLICAS_MIN, REPLICAS_MAX);
  }

  /** Why the node cannot carry its share of the configured groups; null if it can. */
  static @Nullable String error(NodeConfiguration node) {
    int regions = node.regions() == null ? 1 : node.regions().served(node.region()).size();
    int nodes = node.cluster() == null ? 1 : Math.max(1, node.cluster().members().size());
    long replicas = Math.ceilDiv((long) node.replicationGroups() * Math.min(VOTERS, nodes), nodes);
    int limit = of(node, regions);
    if (replicas <= limit) {
      return null;
    }
    return ("replicationGroups is %d, which puts %d replicas on this node, but it can carry %d:"
            + " each needs %d MiB of memory, %d of them heap, and %d open files;"
            + " %d is the most")
        .formatted(
            node.replicationGroups(),
            replicas,
            limit,
            regions * (NodeMemory.BYTES_PER_REPLICA >> 20),
            regions * (NodeMemory.HEAP_BYTES_PER_REPLICA >> 20),
            regions * FILES_PER_REPLICA,
            REPLICAS_MAX);
  }
}
