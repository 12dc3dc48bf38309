package dev.partita.engine.placement;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import dev.partita.storage.NoSpaceException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On every node: opens the replicas that placements name, and deletes those that the leader of
 * their group has let go. Founding and retired groups are left to {@link GroupHost}.
 */
final class ReplicaLoop {
  private final Logger logger;
  private final NodeId here;
  private final LocalReplicas replicas;
  private final Executor background;

  /** Groups whose replica is being opened or deleted. */
  private final Set<Integer> busy = ConcurrentHashMap.newKeySet();

  /** Groups whose deletion is incomplete. After a failure, they are no longer listed as open. */
  private final Set<Integer> deleting = ConcurrentHashMap.newKeySet();

  /** Groups whose last attempt failed because the disk was full. */
  private final Set<Integer> waitingForSpace = ConcurrentHashMap.newKeySet();

  /**
   * Creates it.
   *
   * @param background runs what takes long
   */
  ReplicaLoop(NodeId here, LocalReplicas replicas, Executor background) {
    this(here, replicas, background, LoggerFactory.getLogger(ReplicaLoop.class));
  }

  ReplicaLoop(NodeId here, LocalReplicas replicas, Executor background, Logger logger) {
    this.logger = logger;
    this.here = here;
    this.replicas = replicas;
    this.background = background;
  }

  /** Looks once. Not thread-safe. */
  void look(Membership membership) {
    Set<Integer> working = Set.copyOf(busy);
    Set<Integer> open = Set.copyOf(replicas.groups());
    for (Map.Entry<Integer, Placement> placed : membership.placements().entrySet()) {
      int group = placed.getKey();
      boolean isHere = open.contains(group);
      if (group == 0
          || working.contains(group)
          || membership.state(group) == GroupStatus.State.FOUNDING) {
        continue;
      }
      if (deleting.contains(group)) {
        run(group, () -> delete(group));
      } else if (placed.getValue().nodes().contains(here)) {
        if (!isHere) {
          run(group, () -> replicas.open(group));
        }
      } else if (isHere) {
        run(group, () -> deleteIfRemoved(group, placed.getValue(), membership));
      }
    }
  }

  private void deleteIfRemoved(int group, Placement placement, Membership membership) {
    GroupMembers members = replicas.members(group);
    if (members != null && members.isRemoved(MemberLoop.nodes(placement.nodes(), membership))) {
      delete(group);
    }
  }

  private void delete(int group) {
    deleting.add(group);
    replicas.delete(group);
    deleting.remove(group);
    logger.info("group {} has no replica here any more", group);
  }

  private void run(int group, Runnable change) {
    if (busy.add(group)) {
      background.execute(() -> {
        try {
          change.run();
          waitingForSpace.remove(group);
        } catch (RuntimeException failed) {
          if (!NoSpaceException.isCauseOf(failed)) {
            logger.error("group {}: failed to open or delete the local replica", group, failed);
          } else if (waitingForSpace.add(group)) {
            logger.warn("group {}: the disk is too full for the local replica; retrying", group);
          }
        } finally {
          busy.remove(group);
        }
      });
    }
  }
}
