package dev.partita.server;

import dev.partita.engine.group.Groups;
import dev.partita.engine.placement.GroupMembers;
import dev.partita.engine.placement.LocalReplicas;
import dev.partita.replication.ratis.RatisLog;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The replicas of a node in a cluster, which come and go while it runs. */
final class ClusterReplicas implements LocalReplicas {
  private final ReplicatedStores stores;
  private final NodeReplicas replicas;
  private final Groups groups;
  private final Path directory;

  ClusterReplicas(ReplicatedStores stores, NodeReplicas replicas, Groups groups, Path directory) {
    this.directory = directory;
    this.stores = stores;
    this.replicas = replicas;
    this.groups = groups;
  }

  @Override
  public Set<Integer> groups() {
    return groups.all().stream().map(group -> group.id().value()).collect(Collectors.toSet());
  }

  @Override
  public void open(int group) {
    replicas.open(group);
  }

  @Override
  public void delete(int group) {
    replicas.delete(group);
  }

  @Override
  public @Nullable GroupMembers members(int group) {
    return stores.members(group);
  }

  @Override
  public int incarnation() {
    return stores.incarnation();
  }

  @Override
  public OptionalLong freeBytes() {
    return stores.freeBytes();
  }

  @Override
  public long diskBytes() {
    return directory.toFile().getTotalSpace();
  }

  @Override
  public long storedBytes(int group) {
    RatisLog log = stores.logs().get(group);
    return log == null ? 0 : log.store().storedBytes();
  }

  /** Has other nodes lead what this node leads, before it stops. */
  void handOverAll() {
    stores.handOverAll();
  }
}
