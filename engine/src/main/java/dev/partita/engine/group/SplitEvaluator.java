package dev.partita.engine.group;

import dev.partita.base.Clock;
import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.GroupCommand.SplitPartition;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.KeyRange;
import org.jspecify.annotations.Nullable;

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
    long now = HybridLogicalClock.wallMillis(clock.next());
    long stream = parent.descriptor.schema().changes().streamId();
    CountersDraft counted = new CountersDraft(parent);
    ChangeLogState changeLog =
        PartitionEvaluator.closeShard(parent.changeLog, stream, counted, now);
    long last = counted.lastSequence();
    // The indexes have all its changes: only those of its children follow.
    changeLog =
        changeLog
            .advance(0, last, 0)
            .withSubscribers(
                split.retired().schema().changes().subscriptions(), last, clock.last());
    PartitionId id = parent.descriptor.id();
    StreamShard.Parent shard = changeLog.newestShard(stream, id.value());
    put(batch, split.retired(), new PartitionCounters(0, 0, last), changeLog);
    byte[] marks = GroupKeys.indexMarks(id);
    batch.writeSet.deleteRange(ColumnFamily.META, marks, KeyRange.prefixEnd(marks));
    add(batch, parent, split.lower(), upper.lower(parent.counters, last), shard, now);
    add(batch, parent, split.upper(), upper.upper(last), shard, now);
  }

  private void add(
      Batch batch,
      PartitionState parent,
      PartitionDescriptor asked,
      PartitionCounters counters,
      StreamShard.@Nullable Parent shard,
      long now) {
    PartitionDescriptor child = asked.withExpiryMarks(parent.descriptor.expiryMarks());
    long last = counters.lastSequence();
    long stream = child.schema().changes().streamId();
    ChangeLogState empty =
        ChangeLogState.EMPTY
            .advance(last, last, 0)
            .withCursors(
                parent.changeLog.cursors().stream().map(each -> each.advance(last)).toList())
            .withSubscribers(child.schema().changes().subscriptions(), last, clock.last());
    ChangeLogState changeLog = stream == 0 ? empty : empty.openShard(stream, shard, last + 1, now);
    parent.indexMarks.forEach((source, mark) ->
        batch.writeSet.put(
            ColumnFamily.META, GroupKeys.indexMark(child.id(), source), mark.encode()));
    put(batch, child, counters, changeLog);
    batch.whenApplied(() -> {
      PartitionState installed = state.find(child.id());
      if (installed != null) {
        installed.indexMarks.putAll(parent.indexMarks);
        if (child.schema().timeToLiveAttribute() != null) {
          installed.expires(0); // Some item of its parent does so next, nobody knows which.
        }
      }
    });
  }

  private void put(
      Batch batch,
      PartitionDescriptor partition,
      PartitionCounters counters,
      ChangeLogState changeLog) {
    PartitionId id = partition.id();
    batch.writeSet.put(ColumnFamily.META, GroupKeys.descriptor(id), partition.encode());
    batch.writeSet.put(ColumnFamily.META, GroupKeys.counters(id), counters.encode());
    batch.writeSet.put(ColumnFamily.META, GroupKeys.changeLog(id), changeLog.encode());
    batch.whenApplied(() -> {
      PartitionState installed = state.install(partition, changeLog);
      installed.counters = counters;
      batch.announce(installed);
    });
  }
}
