package dev.partita.engine.cluster;

import dev.partita.base.NodeId;
import dev.partita.base.RandomSource;
import dev.partita.base.Transport;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.hedge.ReplicaSelector;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of a cluster as one of its nodes sees them: it asks its own replica where that leads,
 * and other nodes where they do, or where it has no replica.
 */
public final class ClusterGroups extends Groups {
  private final NodeId node;
  private final Function<ReplicationGroupId, List<NodeId>> placement;
  private final int stalenessMillisMax;
  private final Map<ReplicationGroupId, RemoteGroup> remote = new ConcurrentHashMap<>();
  private final Function<ReplicationGroupId, RemoteGroup> newRemote;
  private final BooleanSupplier prefersLeader;
  private volatile @Nullable ReplicaSelector selector;

  /**
   * The groups of a node.
   *
   * @param node this one, as logs name it when it leads
   * @param count the highest id so far
   * @param replicas those of this node from the start; others may come and go
   * @param placement the nodes that have a replica of a group, the likely leader first; asked again
   *     whenever it matters
   * @param transport with {@link RecentWrites}, reads usually see the writes made through this node
   * @param stalenessMillisMax how old the data of eventually consistent reads may be; 0 if the
   *     leader should answer them too
   * @param commandTimeoutMillis after which the outcome of a command to another node is unknown
   */
  public ClusterGroups(
      NodeId node,
      int count,
      List<ReplicationGroup> replicas,
      Function<ReplicationGroupId, List<NodeId>> placement,
      Transport transport,
      RandomSource random,
      int stalenessMillisMax,
      int commandTimeoutMillis) {
    super(count, replicas);
    this.stalenessMillisMax = stalenessMillisMax;
    this.node = node;
    this.prefersLeader =
        transport instanceof RecentWrites recent ? recent::prefersLeader : () -> false;
    this.placement = placement;
    CommandNumbers numbers = new CommandNumbers(random);
    this.newRemote =
        id -> new RemoteGroup(id, () -> others(id), transport, numbers, commandTimeoutMillis);
  }

  /** From now on, groups without a replica here are also read from their followers. */
  public void readFromAnyReplica(ReplicaSelector chosen) {
    selector = chosen;
  }

  /** Also of a group that this node's catalog does not have yet: nobody is known to lead that. */
  private RemoteGroup remote(ReplicationGroupId id) {
    RemoteGroup known = remote.get(id);
    return known == null ? remote.computeIfAbsent(id, newRemote) : known;
  }

  @Override
  public List<NodeId> elsewhere(ReplicationGroupId id) {
    return others(id);
  }

  private List<NodeId> others(ReplicationGroupId id) {
    return placement.apply(id).stream().filter(other -> !other.equals(node)).toList();
  }

  /** While nobody is known to lead, this is the way to the other replicas, which may know. */
  @Override
  public Group find(ReplicationGroupId id) {
    ReplicationGroup here = here(id);
    if (here != null && here.isLeading()) {
      return here;
    }
    if (here == null && isRetired(id)) {
      return retired(id);
    }
    RemoteGroup elsewhere = remote(id);
    if (node.equals(elsewhere.leader())) {
      elsewhere.forgetLeader(); // It was this node, or is not yet.
    }
    if (here != null) {
      elsewhere.hearHere(here.leaderHint());
      if (elsewhere.leader() == null && others(id).isEmpty()) {
        return here;
      }
    }
    return elsewhere;
  }

  @Override
  public Group near(ReplicationGroupId id) {
    ReplicationGroup here = here(id);
    if (here == null) {
      Group found = find(id);
      ReplicaSelector present = stalenessMillisMax == 0 ? null : selector;
      return present != null && found instanceof RemoteGroup leader && !prefersLeader.getAsBoolean()
          ? new AnyReplica(leader, present)
          : found;
    }
    if (here.isLeading()) {
      // A leader that was paused or cut off may already have a successor.
      return isFresh(here) || others(id).isEmpty() ? here : remote(id);
    }
    if (isFresh(here) && (here.leaderHint() == null || !prefersLeader.getAsBoolean())) {
      return here;
    }
    Group found = find(id);
    // A sole replica that has not led since its start may still be replaying its log.
    return found.equals(here) && here.leadership().term() == 0 ? remote(id) : found;
  }

  @Override
  public boolean isReplicated() {
    return IntStream.rangeClosed(1, count())
        .anyMatch(id -> !others(new ReplicationGroupId(id)).isEmpty());
  }

  @Override
  public boolean isFresh(ReplicationGroup replica) {
    return (stalenessMillisMax > 0 && replica.isBehindAtMost(stalenessMillisMax))
        || replica.leadership().holdsLease();
  }
}
