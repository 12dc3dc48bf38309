package dev.partita.engine.group;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.GroupCommand.AdvanceChangeLog;
import dev.partita.engine.group.GroupCommand.ControlCommand;
import dev.partita.engine.group.GroupCommand.InstallPartition;
import dev.partita.engine.group.GroupCommand.RemovePartition;
import dev.partita.engine.group.GroupCommand.RollShard;
import dev.partita.engine.group.GroupCommand.SplitPartition;
import dev.partita.engine.group.GroupCommand.SweepTransactions;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.KeyRange;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Evaluates commands on partitions as a whole. */
final class PartitionEvaluator {

  private final KeyValueStore store;
  private final GroupState state;
  private final HybridLogicalClock clock;
  private final TransactionSweep transactionSweep;
  private final SplitEvaluator splits;
  private final FeedEvaluator feeds;
  private final ExportEvaluator exports;
  private final ImportEvaluator imports;

  PartitionEvaluator(KeyValueStore store, GroupState state, HybridLogicalClock clock) {
    this.splits = new SplitEvaluator(store, state, clock);
    this.feeds = new FeedEvaluator(store, state, clock);
    this.exports = new ExportEvaluator(store, state, clock);
    this.imports = new ImportEvaluator(store, state, clock);
    this.store = store;
    this.state = state;
    this.clock = clock;
    this.transactionSweep = new TransactionSweep(store, state, clock);
  }

  Outcome evaluate(ControlCommand command, Batch batch) {
    return switch (command) {
      case InstallPartition install -> install(install, batch);
      case GroupCommand.RaiseFence raise -> InstallFence.raise(raise, store, batch);
      case RemovePartition remove -> remove(remove.partition(), batch);
      case GroupCommand.EmptyPartition empty -> empty(empty.partition(), batch);
      case AdvanceChangeLog advance -> advance(advance, batch);
      case RollShard roll -> roll(roll.partition(), batch);
      case GroupCommand.CloseTime close -> feeds.close(close, batch);
      case GroupCommand.ConfirmChanges confirm -> feeds.confirm(confirm, batch);
      case GroupCommand.CollectTombstones collect -> feeds.collect(collect, batch);
      case GroupCommand.DropIndexMarks drop -> RetiredSources.drop(drop, state, batch);
      case GroupCommand.Move move -> move(move.tableId(), move.step(), batch);
      case SplitPartition split -> splits.split(split, batch);
      case SweepTransactions sweep -> transactionSweep.evaluate(sweep.countMax(), batch);
    };
  }

  private Outcome move(int tableId, MoveStep step, Batch batch) {
    return switch (step) {
      case MoveStep.Receive receive -> imports.receive(tableId, receive, batch);
      case MoveStep.Export export -> exports.export(tableId, export, batch);
      case MoveStep.Import copy -> imports.importChunk(copy, batch);
      case MoveStep.Seal seal -> exports.seal(tableId, seal, batch);
      case MoveStep.Activate activate -> imports.activate(activate, batch);
      case MoveStep.Clear clear -> exports.clear(clear, batch);
      case MoveStep.Relayed _ ->
          new Outcome.OfMove(new MoveReply.Rejected("a relayed step reached the group's writer"));
      case MoveStep.Abandon abandon -> {
        Outcome settled = exports.abandon(tableId, abandon);
        yield settled == null ? imports.abandon(tableId, abandon, batch) : settled;
      }
    };
  }

  private Outcome install(InstallPartition command, Batch batch) {
    PartitionDescriptor asked = command.descriptor();
    PartitionState present = state.find(asked.id());
    boolean hasLeft =
        !asked.range().isEmpty()
            && (state.isRetired(asked) || (present == null && EndedMove.hasLeft(store, asked)));
    if (hasLeft
        || InstallFence.rejects(command, store)
        || !command.appliesTo(present == null ? null : present.descriptor)) {
      // A delayed command, or one from a deposed leader of the catalog.
      return new Outcome.WrongPartition();
    }
    return install(
        asked, present, present == null ? imports.adopt(asked, batch) : present.counters, batch);
  }

  private Outcome install(
      PartitionDescriptor asked,
      @Nullable PartitionState present,
      PartitionCounters initial,
      Batch batch) {
    PartitionId id = asked.id();
    PartitionDescriptor descriptor =
        present == null ? asked : asked.withExpiryMarks(expiryMarks(present.descriptor, asked));
    batch.writeSet.put(ColumnFamily.META, GroupKeys.descriptor(id), descriptor.encode());
    CountersDraft counters = new CountersDraft(initial);
    ChangeLogState changeLog = changeLogAfter(present, descriptor, counters);
    if (present == null || !changeLog.equals(present.changeLog)) {
      batch.writeSet.put(ColumnFamily.META, GroupKeys.changeLog(id), changeLog.encode());
    }
    PartitionCounters counted = counters.counters();
    batch.writeSet.put(ColumnFamily.META, GroupKeys.counters(id), counted.encode());
    if (present != null && !hasSameExpiry(present.descriptor, descriptor)) {
      removeExpiryMarks(present.descriptor, batch);
    }
    if (present != null && !descriptor.schema().isReplicated()) {
      removeTombstones(present.descriptor, batch);
    }
    batch.whenApplied(() -> {
      PartitionState installed = state.install(descriptor, changeLog);
      installed.counters = counted;
      batch.announce(installed);
    });
    return new Outcome.Applied(null, null);
  }

  /**
   * Marks of another attribute are stored under the partition's own id, where no sibling has any.
   */
  private static PartitionId expiryMarks(PartitionDescriptor present, PartitionDescriptor next) {
    return hasSameExpiry(present, next) ? present.expiryMarks() : next.id();
  }

  /**
   * Removes the marks of a partition's items. While siblings store theirs among them, all stay: the
   * last sibling removes them, and each partition reads only those in its own range.
   */
  private void removeExpiryMarks(PartitionDescriptor partition, Batch batch) {
    PartitionId under = partition.expiryMarks();
    if (partition.schema().timeToLiveAttribute() != null && !state.hasSiblingMarks(partition)) {
      batch.writeSet.deleteRange(
          ColumnFamily.EXPIRY, GroupKeys.ofPartition(under), GroupKeys.afterPartition(under));
    }
  }

  /** The last replicated partition of a table in this group removes the tombstones of all. */
  private void removeTombstones(PartitionDescriptor partition, Batch batch) {
    if (partition.schema().isReplicated() && !state.hasReplicatedSibling(partition)) {
      Tombstones.removeAll(partition.tableId(), batch.writeSet);
    }
  }

  private static boolean hasSameExpiry(PartitionDescriptor present, PartitionDescriptor next) {
    return Objects.equals(
        present.schema().timeToLiveAttribute(), next.schema().timeToLiveAttribute());
  }

  /** Closes the shard of a stream that has ended, opens one for a new stream, starts indexing. */
  private ChangeLogState changeLogAfter(
      @Nullable PartitionState present, PartitionDescriptor next, CountersDraft counters) {
    ChangeLogState changeLog = present == null ? ChangeLogState.EMPTY : present.changeLog;
    long streamBefore = present == null ? 0 : present.descriptor.schema().changes().streamId();
    long streamAfter = next.schema().changes().streamId();
    long now = wallMillis();
    if (streamBefore != 0 && streamBefore != streamAfter) {
      changeLog = closeShard(changeLog, streamBefore, counters, now);
    }
    if (streamAfter != 0 && changeLog.openShard(streamAfter) == null) {
      changeLog = openShard(changeLog, next.id(), streamAfter, counters, now);
    }
    boolean indexedBefore =
        present != null && present.descriptor.schema().changes().globalIndexes();
    if (next.schema().changes().globalIndexes() && !indexedBefore) {
      // The indexes do not need the changes that are recorded already.
      changeLog = changeLog.advance(0, counters.lastSequence(), 0);
    }
    return changeLog.withSubscribers(
        next.schema().changes().subscriptions(), counters.lastSequence(), clock.last());
  }

  private static ChangeLogState openShard(
      ChangeLogState changeLog, PartitionId id, long streamId, CountersDraft counters, long now) {
    return changeLog.openShard(
        streamId, changeLog.newestShard(streamId, id.value()), counters.lastSequence() + 1, now);
  }

  /** A shard has at least one sequence, so that its first and last are in order. */
  static ChangeLogState closeShard(
      ChangeLogState changeLog, long streamId, CountersDraft counters, long now) {
    StreamShard open = changeLog.openShard(streamId);
    if (open == null) {
      return changeLog;
    }
    counters.raiseSequence(open.firstSequence());
    return changeLog.closeShard(streamId, counters.lastSequence(), now);
  }

  private long wallMillis() {
    return HybridLogicalClock.wallMillis(clock.next());
  }

  private static void removeItems(KeyRange range, Batch batch) {
    // A partition that was replaced by others or emptied has an empty range and no items.
    if (!range.isEmpty()) {
      byte[] start = range.start().array();
      byte[] end = range.end().array();
      batch.writeSet.deleteRange(ColumnFamily.ITEMS, start, end);
      batch.writeSet.deleteRange(ColumnFamily.LOCAL_INDEX_ROWS, start, end);
      batch.writeSet.deleteRange(
          ColumnFamily.META, GroupKeys.collectionBytes(start), GroupKeys.collectionBytes(end));
    }
  }

  private Outcome empty(PartitionId id, Batch batch) {
    PartitionState present = state.find(id);
    if (present == null) {
      return new Outcome.Applied(null, null);
    }
    PartitionDescriptor before = present.descriptor;
    removeItems(before.range(), batch);
    KeyRange none = new KeyRange(before.range().start(), before.range().start());
    Outcome outcome =
        install(
            new PartitionDescriptor(
                id,
                before.tableId(),
                before.schemaVersion(),
                before.epoch(),
                none,
                PartitionSchema.PLAIN),
            present,
            new PartitionCounters(0, 0, present.counters.lastSequence()),
            batch);
    batch.whenApplied(() -> RemovedPartitions.reclaim(store, batch.writeSet));
    return outcome;
  }

  private Outcome remove(PartitionId id, Batch batch) {
    PartitionState present = state.find(id);
    if (present != null) {
      removeItems(present.descriptor.range(), batch);
      byte[] first = GroupKeys.ofPartition(id);
      byte[] after = GroupKeys.afterPartition(id);
      batch.writeSet.deleteRange(ColumnFamily.CHANGES, first, after);
      removeExpiryMarks(present.descriptor, batch);
      if (!state.hasMovingSibling(present.descriptor)) {
        removeTombstones(present.descriptor, batch);
      }
      byte[] marks = GroupKeys.indexMarks(id);
      batch.writeSet.deleteRange(ColumnFamily.META, marks, KeyRange.prefixEnd(marks));
      batch.writeSet.delete(ColumnFamily.META, GroupKeys.descriptor(id));
      batch.writeSet.delete(ColumnFamily.META, GroupKeys.counters(id));
      batch.writeSet.delete(ColumnFamily.META, GroupKeys.changeLog(id));
      batch.whenApplied(() -> {
        state.remove(id);
        RemovedPartitions.reclaim(store, batch.writeSet);
      });
      batch.announce(present);
    }
    return new Outcome.Applied(null, null);
  }

  private Outcome advance(AdvanceChangeLog advance, Batch batch) {
    PartitionState partition = state.find(advance.partition());
    if (partition == null) {
      return new Outcome.WrongPartition();
    }
    ChangeLogState before = partition.changeLog;
    long last = partition.counters.lastSequence();
    ChangeLogState after =
        before.advance(
            Math.min(advance.trimThrough(), last),
            Math.min(advance.indexedThrough(), last),
            advance.shardsForgottenBefore());
    if (after.trimmedThrough() > before.trimmedThrough()) {
      batch.writeSet.deleteRange(
          ColumnFamily.CHANGES,
          GroupKeys.change(advance.partition(), before.trimmedThrough()),
          GroupKeys.change(advance.partition(), after.trimmedThrough() + 1));
    }
    if (!after.equals(before)) {
      changeLog(partition, after, batch);
    }
    return new Outcome.Applied(null, null);
  }

  private Outcome roll(PartitionId id, Batch batch) {
    PartitionState partition = state.find(id);
    if (partition == null) {
      return new Outcome.WrongPartition();
    }
    long stream = partition.descriptor.schema().changes().streamId();
    if (stream != 0) {
      long now = wallMillis();
      CountersDraft counters = batch.counters(partition);
      ChangeLogState closed = closeShard(partition.changeLog, stream, counters, now);
      changeLog(partition, openShard(closed, id, stream, counters, now), batch);
      batch.announce(partition);
    }
    return new Outcome.Applied(null, null);
  }

  static void changeLog(PartitionState partition, ChangeLogState after, Batch batch) {
    batch.writeSet.put(
        ColumnFamily.META, GroupKeys.changeLog(partition.descriptor.id()), after.encode());
    batch.whenApplied(() -> partition.changeLog = after);
  }
}
