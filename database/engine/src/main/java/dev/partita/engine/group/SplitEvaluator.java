package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.group.GroupCommand.SplitPartition;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.Snapshot;
import dev.partita.storage.format.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a partition by two. Items, rows and marks of expiry stay where they are. The parent
 * keeps its change log until nobody reads it any more; its children have sequences above its own,
 * and shards of which its last one is the parent.
 */
final class SplitEvaluator {
  /**
   * So long it takes no writes before the next attempt: changes of its children must not reach the
   * global indexes before its own.
   */
  private static final long CLOSED_NANOS = 50_000_000;

  private final KeyValueStore store;
  private final GroupState state;
  private final HybridLogicalClock clock;

  SplitEvaluator(KeyValueStore store, GroupState state, HybridLogicalClock clock) {
    this.store = store;
    this.state = state;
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
    UpperPart upper = counted(parent, split.upper().range().start());
    if (upper == null) {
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

  /** The part from {@code cut} on; null until it is counted, which this begins. */
  private @Nullable UpperPart counted(PartitionState parent, Bytes cut) {
    UpperPart upper = parent.upper;
    if (upper != null && !upper.serves(cut)) {
      upper.cancel();
      upper = null;
    }
    // After a failure, the next attempt begins anew.
    parent.upper = null;
    upper = upper == null ? begin(parent, cut) : upper;
    boolean isCounted = upper != null && upper.isCounted();
    parent.upper = upper;
    return isCounted ? upper : null;
  }

  /**
   * No entry is in flight during a control command, so the snapshot has exactly the changes that
   * the new part does not learn of. Returns null if no thread is free.
   */
  private @Nullable UpperPart begin(PartitionState parent, Bytes cut) {
    UpperPart upper = new UpperPart(parent.descriptor, cut);
    if (parent.counters.itemCount() == 0) {
      upper.countNothing();
      return upper;
    }
    Snapshot snapshot = store.snapshot();
    if (state.tryCount(parent, isOver -> upper.count(snapshot, isOver))) {
      return upper;
    }
    snapshot.close();
    return null;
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
