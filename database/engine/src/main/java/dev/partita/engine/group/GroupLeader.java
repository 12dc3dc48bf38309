package dev.partita.engine.group;

import dev.partita.storage.KeyValueStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica that exists only while it leads: all state beside the store, the writer
 * with its queue, the answers that are held. Loaded from the store when a leadership begins and
 * discarded after it, because other replicas may write then. Until the next one is loaded, its
 * figures are the last known ones.
 */
final class GroupLeader {
  final Leadership leadership;
  final KeyValueStore store;
  final GroupState state;
  final HeldAnswers heldAnswers;
  final GroupWriter writer;

  /** See {@link ReplicationGroup#takeChanged}. */
  final Set<PartitionId> changed = ConcurrentHashMap.newKeySet();

  /** The unfinished transactions that were stored when the leadership began. */
  final Set<TransactionId> inheritedTransactions = new HashSet<>();

  /**
   * A leader over {@code state}.
   *
   * @param turnedAway receives commands that come too late, with the answer if there is no next
   *     leader
   */
  GroupLeader(
      long term, GroupState state, GroupParts parts, BiConsumer<GroupCommand, Outcome> turnedAway) {
    this.leadership = new Leadership(term, parts.log());
    this.store = parts.store();
    this.state = state;
    state.ledIn(leadership, parts.counting());
    state.transactions.pending().forEach(each -> inheritedTransactions.add(each.id()));
    state.transactions.committed().forEach(each -> inheritedTransactions.add(each.id()));
    this.heldAnswers = new HeldAnswers(state);
    this.writer =
        new GroupWriter(
            parts,
            leadership,
            state,
            new NotedChanges(changed, parts.watchers(), parts.changeListener()),
            heldAnswers,
            turnedAway,
            () -> end(null));
  }

  /**
   * Ends the leadership: waiting commands are turned away, and durable writes are answered although
   * global indexes may lack them. An entry in flight is answered when the log knows its outcome.
   *
   * @param hint the name of the node that leads now; null if it is not known
   */
  void end(@Nullable String hint) {
    leadership.end();
    writer.turnAway(hint);
    heldAnswers.releaseAll();
  }

  /** See {@link ReplicationGroup#indexed}. */
  void indexed(PartitionId partition, long throughSequence, long recordBytes) {
    PartitionState found = state.find(partition);
    if (found != null) {
      found.indexed(throughSequence);
      found.indexBacklogBytes.updateAndGet(bytes -> Math.max(0, bytes - recordBytes));
    }
    heldAnswers.release(partition, throughSequence);
  }

  List<PartitionId> takeChanged() {
    List<PartitionId> taken = new ArrayList<>();
    for (PartitionId partition : List.copyOf(changed)) {
      changed.remove(partition);
      taken.add(partition);
    }
    return taken;
  }

  Map<PartitionId, Long> takeNewExpiries() {
    Map<PartitionId, Long> taken = new HashMap<>();
    Map<PartitionId, Long> newExpiries = state.newExpiries;
    for (PartitionId partition : List.copyOf(newExpiries.keySet())) {
      Long second = newExpiries.remove(partition);
      if (second != null) {
        taken.put(partition, second);
      }
    }
    return taken;
  }
}
