package dev.partita.server;

import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.placement.GroupHosts.Capacity;
import dev.partita.engine.placement.HostedGroups;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.StorageException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Opens and deletes the replicas of data groups while the node runs. Thread-safe. */
final class NodeReplicas implements HostedGroups {
  /** Closing a replica takes up to a second, mostly of waiting. */
  private static final int DELETIONS_MAX = 16;

  private final DataDirectory directory;
  private final GroupStores stores;
  private final GroupMaker maker;
  private final Groups groups;
  private final int replicasMax;
  private final ReentrantLock opening = new ReentrantLock();
  private final List<ReentrantLock> deleting =
      Stream.generate(ReentrantLock::new).limit(DELETIONS_MAX).toList();

  NodeReplicas(
      DataDirectory directory,
      GroupStores stores,
      GroupMaker maker,
      Groups groups,
      int replicasMax) {
    this.directory = directory;
    this.stores = stores;
    this.maker = maker;
    this.groups = groups;
    this.replicasMax = replicasMax;
  }

  @Override
  public Capacity capacity() {
    return new Capacity(replicasMax, directory.replicationGroupIds().stream().reduce(0, Math::max));
  }

  @Override
  public void found(int group, List<ClusterNode> voters) {
    ReplicationGroupId id = new ReplicationGroupId(group);
    holding(
        opening,
        () -> {
          if (groups.isRetired(id)
              || groups.here(id) != null
              || directory.replicationGroupIds().contains(group)) {
            throw new StorageException("group " + group + " is not new here", null);
          }
          groups.add(maker.make(group, stores.found(group, voters)));
        });
  }

  /** Opens a replica that joins an existing group. */
  void open(int group) {
    ReplicationGroupId id = new ReplicationGroupId(group);
    holding(
        opening,
        () -> {
          if (!groups.isRetired(id) && groups.here(id) == null) {
            groups.add(maker.open(group));
          }
        });
  }

  @Override
  public boolean isEstablished(int group) {
    return stores.isEstablished(group);
  }

  /** Closes a replica and deletes all that it holds. */
  void delete(int group) {
    ReplicationGroupId id = new ReplicationGroupId(group);
    holding(opening, () -> groups.remove(id));
    holding(
        deleting.get(group % DELETIONS_MAX),
        () -> {
          stores.delete(group);
          maker.forget(id);
        });
  }

  @Override
  public void discard(int group) {
    delete(group);
    stores.deleteLeftovers(group);
  }

  private static void holding(ReentrantLock lock, Runnable change) {
    lock.lock();
    try {
      change.run();
    } finally {
      lock.unlock();
    }
  }
}
