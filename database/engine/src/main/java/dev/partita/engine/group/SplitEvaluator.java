package dev.partita.engine.group;

import dev.partita.base.Clock;
import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.group.GroupCommand.SplitPartition;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.KeyRange;

/**
 * Replaces a partition by two. Items, rows and marks of expiry stay where they are. The parent
 * keeps its change log until nobody reads it any more; its children have sequences above its own,
 * and shards of which its last one is the parent.
 */
final class SplitEvaluator {
  /** So long clients may wait while it counts. */
  private static final long COUNTING_NANOS_MAX = 2_000_000;

  /**
   * So long it takes no writes before the next attempt: changes of its children must not reach the
   * global indexes before its own.
   */
  private static final long CLOSED_NANOS = 50_000_000;

  private final KeyValueStore store;
  private final GroupState state;
  private final Clock time;
  private final HybridLogicalClock clock;

  SplitEvaluator(KeyValueStore store, GroupState state, Clock time, HybridLogicalClock clock) {
    this.store = store;
    this.state = state;
    this.time = time;
    this.clock = clock;
  }

  Outcome split(SplitPartition split, Batch batch) {
    PartitionState parent = state.find(split.retired().id());
    boolean isDone =
        parent == null
            ? state.find(split.lower().id()) != null
            : parent.descriptor.range().isEmpty();
    if (isDone) {
      return new Outcome.Applied(null, null);
    }
    KeyRange both = new KeyRange(split.lower().range().start(), split.upper().range().end());
    if (parent == null || !parent.descriptor.range().equals(both)) {
      return new Outcome.WrongPartition();
    }
    UpperPart upper = parent.upper;
    if (upper == null || !upper.beginsAt(split.upper().range().start())) {
      upper = new UpperPart(parent.descriptor, split.upper().range().start());
      parent.upper = upper;
    }
    if (!upper.count(store, time, COUNTING_NANOS_MAX)) {
      return new Outcome.NotReady();
    }
    if (split.isCountedOnly()) {
      return new Outcome.Applied(null, null);
    }
    if (parent.descriptor.schema().changes().globalIndexes()
        && parent.indexedThrough() < parent.counters.lastSequence()) {
      parent.close(CLOSED_NANOS);
      batch.announce(parent); // Its followers may have missed something.
      return new Outcome.NotReady();
    }
    replace(parent, upper, split, batch);
    return new Outcome.Applied(null, null);
  }

  private void replace(PartitionState parent, UpperPart upper, SplitPartition split, Batch batch) {
    long now = clock.next();
    Succession succession = Succession.retire(state, parent, now, batch);
    long last = succession.lastSequence();
    PartitionDescriptor source = parent.descriptor;
    succession.add(
        state, child(split.lower(), source), upper.lower(parent.counters, last), now, batch);
    succession.add(state, child(split.upper(), source), upper.upper(last), now, batch);
  }

  /** The schema is the parent's: the command may come from a deposed leader of the catalog. */
  private static PartitionDescriptor child(PartitionDescriptor asked, PartitionDescriptor parent) {
    return new PartitionDescriptor(
        asked.id(),
        asked.tableId(),
        parent.schemaVersion(),
        asked.epoch(),
        asked.range(),
        parent.schema(),
        parent.expiryMarks());
  }
}
