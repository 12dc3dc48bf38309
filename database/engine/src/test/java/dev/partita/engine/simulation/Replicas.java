package dev.partita.engine.simulation;

import dev.partita.base.NodeId;
import dev.partita.engine.group.ReplicationGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of one group over one disk, of which one leads at a time. Those of other nodes come
 * and go.
 */
final class Replicas {
  private static final int ELECTION_MICROS_MAX = 150_000;

  /**
   * A replica of the group.
   *
   * @param group null if it is the metadata group
   */
  record Replica(NodeId node, SimulatedLog log, @Nullable ReplicationGroup group) {}

  private final SimulatedLog.Surroundings surroundings;
  private final List<Replica> replicas = new ArrayList<>();
  private @Nullable Replica leader;
  private long term;
  private boolean isElecting;
  private boolean isLedByFirst;

  /** Without a replica yet. */
  Replicas(long term, SimulatedLog.Surroundings surroundings) {
    this.term = term;
    this.surroundings = surroundings;
  }

  /** Adds a replica that has started. The first one begins to lead. */
  void add(Replica replica) {
    replicas.add(replica);
    if (leader == null) {
      leader = replica;
      replica.log.win(term);
    }
  }

  /** Takes away the oldest replica that does not lead; null if that cannot be now. */
  @Nullable Replica removeFollower() {
    if (isElecting || isLedByFirst) {
      return null;
    }
    for (Replica replica : replicas) {
      if (!replica.equals(leader)) {
        replicas.remove(replica);
        return replica;
      }
    }
    return null;
  }

  /** Where the replicas are, in the order in which they came. */
  List<NodeId> nodes() {
    return replicas.stream().map(Replica::node).toList();
  }

  /** The one that leads, or did last. */
  ReplicationGroup leader() {
    return Objects.requireNonNull(last().group);
  }

  private Replica last() {
    return Objects.requireNonNull(leader);
  }

  /** The node that leads; null while nobody does. */
  @Nullable NodeId leadingNode() {
    return isElecting ? null : last().node;
  }

  /** Whether the first replica leads and no other is about to. */
  boolean isLedByFirst() {
    return replicas.getFirst().equals(leader) && !isElecting;
  }

  /** From now on only the first replica is elected, and all replicas stay. */
  void leadByFirst() {
    isLedByFirst = true;
    if (!isLedByFirst()) {
      elect();
    }
  }

  /** Takes the leader away, whatever it is doing. After a while one of the replicas leads. */
  void elect() {
    if (isElecting) {
      return;
    }
    isElecting = true;
    surroundings.counts().leadersLost++;
    last().log.lose();
    surroundings
        .timeline()
        .add(
            surroundings.life(),
            surroundings.name() + " has a leader again",
            1_000L * surroundings.dice().below(ELECTION_MICROS_MAX),
            this::lead);
  }

  private void lead() {
    last().log.decide("an election");
    isElecting = false;
    Replica next = isLedByFirst ? replicas.getFirst() : surroundings.dice().oneOf(replicas);
    if (!next.equals(leader)) {
      surroundings.counts().leadersMoved++;
    }
    leader = next;
    term++;
    next.log.win(term);
  }
}
