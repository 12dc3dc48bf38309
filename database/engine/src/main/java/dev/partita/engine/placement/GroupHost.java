package dev.partita.engine.placement;

import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.Leadership;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.GroupStatus.State;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.metadata.TableCatalog;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in adding and retiring groups. It answers for itself, whichever node a call
 * names. Retirement is final, so even an outdated catalog is enough to delete a replica.
 */
public final class GroupHost implements GroupHosts {
  private static final Logger LOGGER = LoggerFactory.getLogger(GroupHost.class);
  private static final long ROUND_MILLIS = 1_000;
  private static final long RETRY_MILLIS = 10_000;

  private final TableCatalog catalog;
  private final Groups groups;
  private final HostedGroups stores;
  private final Scheduler scheduler;
  private final Executor background;

  /** The retired groups whose files are gone, or are being deleted, since this process began. */
  private final Set<Integer> discarded = ConcurrentHashMap.newKeySet();

  /** {@code background} runs what blocks. */
  public GroupHost(
      TableCatalog catalog,
      Groups groups,
      HostedGroups stores,
      Scheduler scheduler,
      Executor background) {
    this.catalog = catalog;
    this.groups = groups;
    this.stores = stores;
    this.scheduler = scheduler;
    this.background = background;
  }

  /** Follows the catalog now and every second from now on. */
  public void start() {
    Membership membership = catalog.membership();
    groups.grow(membership.lastGroup(catalog.groupCount()));
    membership
        .statuses()
        .forEach((group, status) -> {
          if (status.state() == State.RETIRED && discarded.add(group)) {
            groups.retire(new ReplicationGroupId(group));
            background.execute(() -> discard(group));
          }
        });
    scheduler.schedule(this::start, ROUND_MILLIS);
  }

  private void discard(int group) {
    try {
      stores.discard(group);
    } catch (RuntimeException failed) {
      LOGGER.error("group {}: failed to delete the retired replica; retrying", group, failed);
      scheduler.schedule(() -> discarded.remove(group), RETRY_MILLIS);
    }
  }

  @Override
  public CompletableFuture<Capacity> capacity(NodeId node) {
    return CompletableFuture.supplyAsync(stores::capacity, background);
  }

  @Override
  public CompletableFuture<Boolean> found(NodeId node, int group, List<ClusterNode> voters) {
    return CompletableFuture.supplyAsync(
        () -> {
          Membership membership = catalog.membership();
          boolean isKnown =
              group <= catalog.groupCount() || membership.statuses().containsKey(group);
          if (group > GroupChanges.ID_MAX
              || (isKnown && membership.state(group) != State.FOUNDING)) {
            throw new GroupChangeException("group " + group + " is not new");
          }
          stores.found(group, voters);
          return true;
        },
        background);
  }

  @Override
  public CompletableFuture<ReplicaState> inspect(NodeId node, int group) {
    return CompletableFuture.supplyAsync(() -> inspect(group), background);
  }

  private ReplicaState inspect(int group) {
    ReplicationGroup replica = groups.here(new ReplicationGroupId(group));
    if (replica == null || !stores.isEstablished(group)) {
      return ReplicaState.ABSENT;
    }
    Leadership leadership = replica.leadership();
    if (leadership.isOver()) {
      return ReplicaState.FOLLOWING;
    }
    // In the order in which a transaction passes through them; an idle writer has none in between.
    boolean isEmpty =
        replica.partitions().isEmpty()
            && replica.pendingTransactions().isEmpty()
            && replica.isIdle()
            && replica.committedTransactions().isEmpty();
    return isEmpty && leadership.awaitLease() && !leadership.isOver()
        ? ReplicaState.LEADING_EMPTY
        : ReplicaState.LEADING;
  }
}
