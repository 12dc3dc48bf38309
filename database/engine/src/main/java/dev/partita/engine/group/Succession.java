package dev.partita.engine.group;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.ChangeCapture;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.StreamShard;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.format.KeyRange;
import java.util.Map;

/**
 * What the successors of a partition inherit, after a split or a move: sequences above its own,
 * shards of which its last one is the parent, its subscribers, and its marks as an index.
 *
 * @param changeLog of the retired partition
 */
record Succession(
    PartitionId parent,
    long lastSequence,
    ChangeLogState changeLog,
    Map<PartitionId, IndexMark> indexMarks) {
  /**
   * Retires a partition whose global indexes have all its changes. It keeps its change log.
   *
   * @param time group time
   */
  static Succession retire(GroupState state, PartitionState parent, long time, Batch batch) {
    PartitionDescriptor retired = retired(parent.descriptor);
    long stream = parent.descriptor.schema().changes().streamId();
    CountersDraft counted = new CountersDraft(parent);
    ChangeLogState closed =
        PartitionEvaluator.closeShard(
            parent.changeLog, stream, counted, HybridLogicalClock.wallMillis(time));
    long last = counted.lastSequence();
    ChangeLogState changeLog = closed.advance(0, last, 0);
    put(state, retired, new PartitionCounters(0, 0, last), changeLog, batch);
    byte[] marks = GroupKeys.indexMarks(retired.id());
    batch.writeSet.deleteRange(ColumnFamily.META, marks, KeyRange.prefixEnd(marks));
    return new Succession(retired.id(), last, changeLog, parent.indexMarks);
  }

  private static PartitionDescriptor retired(PartitionDescriptor live) {
    PartitionSchema schema = live.schema();
    ChangeCapture changes = schema.changes();
    ChangeCapture withoutStream =
        new ChangeCapture(
            changes.globalIndexes(),
            0,
            changes.oldImages(),
            changes.newImages(),
            changes.indexNumbers(),
            changes.subscriptions());
    return new PartitionDescriptor(
        live.id(),
        live.tableId(),
        live.schemaVersion(),
        live.epoch(),
        new KeyRange(live.range().start(), live.range().start()),
        new PartitionSchema(
            schema.key(), schema.localIndexes(), withoutStream, null, schema.member()));
  }

  /** Installs a successor at a group time. */
  void add(
      GroupState state,
      PartitionDescriptor child,
      PartitionCounters counters,
      long time,
      Batch batch) {
    long stream = child.schema().changes().streamId();
    ChangeLogState empty =
        ChangeLogState.EMPTY
            .advance(lastSequence, lastSequence, 0)
            .withCursors(
                changeLog.cursors().stream().map(each -> each.advance(lastSequence)).toList())
            .withSubscribers(child.schema().changes().subscriptions(), lastSequence, time);
    StreamShard.Parent shard = changeLog.newestShard(stream, parent.value());
    long now = HybridLogicalClock.wallMillis(time);
    indexMarks.forEach((source, mark) ->
        batch.writeSet.put(
            ColumnFamily.META, GroupKeys.indexMark(child.id(), source), mark.encode()));
    put(
        state,
        child,
        counters,
        stream == 0 ? empty : empty.openShard(stream, shard, lastSequence + 1, now),
        batch);
    batch.whenApplied(() -> {
      PartitionState installed = state.find(child.id());
      if (installed != null) {
        installed.indexMarks.putAll(indexMarks);
        if (child.schema().timeToLiveAttribute() != null) {
          installed.expires(0); // Which of its items expires next is not known.
        }
      }
    });
  }

  private static void put(
      GroupState state,
      PartitionDescriptor partition,
      PartitionCounters counters,
      ChangeLogState changeLog,
      Batch batch) {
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
