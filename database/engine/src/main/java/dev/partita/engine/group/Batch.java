package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.engine.change.Version;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.WriteSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A batch of commands that is being evaluated: one write set, its changes so far as an overlay over
 * the stored state, and an answer for each command once the write set is durable.
 */
final class Batch {

  /**
   * A command and its outcome if the batch is applied.
   *
   * @param recorded partitions in which the command has recorded changes for global indexes
   */
  record Answer(GroupCommand command, Outcome outcome, List<PartitionState> recorded) {}

  /** What the batch adds to the change log of a partition. */
  private static final class Recorded {
    final List<LoggedChange> forIndexes = new ArrayList<>();
    long bytes;

    /** Whether the batch brings the global indexes up to date. */
    boolean isIndexed;
  }

  /** An item that the batch has changed; null once deleted. */
  private record Overlaid(@Nullable StoredItem item) {}

  final WriteSet writeSet;

  /** Bytes of the stored items that its commands have read. */
  long readBytes;

  /** Whether the batch needs a log entry even without writes, to make its time durable. */
  boolean needsEntry;

  private final KeyValueStore store;
  private final List<Answer> answers = new ArrayList<>();
  private final Map<Bytes, Overlaid> items = new HashMap<>();
  private final Map<Bytes, Long> collectionBytes = new HashMap<>();
  private final Map<PartitionState, CountersDraft> counters = new LinkedHashMap<>();
  private final Map<PartitionState, Recorded> recorded = new LinkedHashMap<>();
  private final Map<PartitionState, Long> earliestExpiries = new LinkedHashMap<>();
  private final Map<PartitionState, Map<PartitionId, IndexMark>> indexMarks = new LinkedHashMap<>();
  private final List<Runnable> stateChanges = new ArrayList<>();
  private final TransactionState transactionState;
  private @Nullable TransactionDraft transactions;

  /** The versions that the batch has written; null until it changes a replicated table. */
  private @Nullable Map<Bytes, Version> versions;

  /** Partitions in which the command that is being evaluated has changed what indexes hold. */
  private List<PartitionState> recordedByCommand = List.of();

  Batch(KeyValueStore store, TransactionState transactionState, WriteSet writeSet) {
    this.store = store;
    this.transactionState = transactionState;
    this.writeSet = writeSet;
  }

  void answer(GroupCommand command, Outcome outcome) {
    answers.add(new Answer(command, outcome, recordedByCommand));
    recordedByCommand = List.of();
  }

  List<Answer> answers() {
    return answers;
  }

  /** The item as the batch has left it so far; {@code stored} is what lies in the store. */
  @Nullable StoredItem item(byte[] key, byte @Nullable [] stored) {
    Overlaid overlaid = items.get(Bytes.wrap(key));
    return overlaid == null ? StoredItem.read(key, stored) : overlaid.item();
  }

  void setItem(byte[] key, @Nullable StoredItem item) {
    items.put(Bytes.wrap(key), new Overlaid(item));
  }

  /**
   * The version of an item of a replicated table, or else of its tombstone; null if there is
   * neither.
   *
   * @param stored the item's value in the store
   */
  @Nullable Version version(byte[] key, byte @Nullable [] stored) {
    Version changed = versions == null ? null : versions.get(Bytes.wrap(key));
    if (changed != null) {
      return changed;
    }
    byte[] value = stored == null ? Tombstones.get(store, key) : stored;
    return value == null ? null : StoredItem.version(key, value);
  }

  void setVersion(byte[] key, Version version) {
    if (versions == null) {
      versions = new HashMap<>();
    }
    versions.put(Bytes.wrap(key), version);
  }

  CountersDraft counters(PartitionState partition) {
    return counters.computeIfAbsent(partition, CountersDraft::new);
  }

  /** The bytes of an item collection as the batch has left it so far. */
  long collectionBytes(byte[] collectionKey) {
    Long changed = collectionBytes.get(Bytes.wrap(collectionKey));
    if (changed != null) {
      return changed;
    }
    byte[] stored = store.get(ColumnFamily.META, collectionKey);
    return stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
  }

  void setCollectionBytes(byte[] collectionKey, long bytes) {
    collectionBytes.put(Bytes.wrap(collectionKey), bytes);
  }

  /** How far {@code source} has come in a partition of a global index, this batch included. */
  IndexMark indexMark(PartitionState partition, PartitionId source) {
    IndexMark changed = indexMarks.getOrDefault(partition, Map.of()).get(source);
    return changed == null ? partition.indexMarks.getOrDefault(source, IndexMark.NONE) : changed;
  }

  void setIndexMark(PartitionState partition, PartitionId source, IndexMark mark) {
    indexMarks.computeIfAbsent(partition, _ -> new HashMap<>()).put(source, mark);
  }

  /** The transactions that are under way, as the batch has left them so far. */
  TransactionDraft transactions() {
    TransactionDraft draft = transactions;
    if (draft == null) {
      draft = new TransactionDraft(transactionState);
      transactions = draft;
    }
    return draft;
  }

  /** Whether a transaction that is under way holds the item. */
  boolean isLocked(byte[] key) {
    return transactions == null ? transactionState.isLocked(key) : transactions.isLocked(key);
  }

  /** Adds a change record, of which the followers of the change log are notified. */
  void recorded(PartitionState partition, LoggedChange change) {
    Recorded log = recorded.computeIfAbsent(partition, _ -> new Recorded());
    log.bytes += change.recordBytes();
    if (partition.descriptor.schema().changes().globalIndexes()) {
      log.forIndexes.add(change);
      if (!recordedByCommand.contains(partition)) {
        recordedByCommand =
            recordedByCommand.isEmpty() ? List.of(partition) : joined(recordedByCommand, partition);
      }
    }
  }

  /** The changes so far that the global indexes of a partition have to apply. */
  List<LoggedChange> changesForIndexes(PartitionState partition) {
    Recorded log = recorded.get(partition);
    return log == null ? List.of() : log.forIndexes;
  }

  /** Notes that the batch holds all rows that the global indexes of a partition lack. */
  void indexed(PartitionState partition) {
    recorded.computeIfAbsent(partition, _ -> new Recorded()).isIndexed = true;
  }

  private static List<PartitionState> joined(List<PartitionState> some, PartitionState one) {
    List<PartitionState> all = new ArrayList<>(some);
    all.add(one);
    return all;
  }

  /** Notifies the followers of a partition although no change was recorded. */
  void announce(PartitionState partition) {
    recorded.computeIfAbsent(partition, _ -> new Recorded());
  }

  /** Notes that an item expires, in seconds since 1970. */
  void expires(PartitionState partition, long second) {
    earliestExpiries.merge(partition, second, Math::min);
  }

  /** Partitions whose followers must be notified of the batch; complete once it is applied. */
  Collection<PartitionState> recordedPartitions() {
    return recorded.keySet();
  }

  /** Changes the group's state once the batch is applied. */
  void whenApplied(Runnable stateChange) {
    stateChanges.add(stateChange);
  }

  /** Adds what the batch has counted to its write set; the last step of an evaluation. */
  void finish() {
    counters.forEach((partition, draft) ->
        writeSet.put(
            ColumnFamily.META,
            GroupKeys.counters(partition.descriptor.id()),
            draft.counters().encode()));
    indexMarks.forEach((partition, marks) ->
        marks.forEach((source, mark) ->
            writeSet.put(
                ColumnFamily.META,
                GroupKeys.indexMark(partition.descriptor.id(), source),
                mark.encode())));
    collectionBytes.forEach((key, bytes) -> {
      if (bytes == 0) {
        writeSet.delete(ColumnFamily.META, key.array());
      } else {
        writeSet.put(
            ColumnFamily.META, key.array(), ByteBuffer.allocate(Long.BYTES).putLong(bytes).array());
      }
    });
  }

  /** Updates the group's state in memory after the write set was applied. */
  void apply() {
    counters.forEach((partition, draft) -> {
      partition.counters = draft.counters();
      draft.applied();
    });
    indexMarks.forEach((partition, marks) -> partition.indexMarks.putAll(marks));
    recorded.forEach((partition, log) -> {
      if (log.isIndexed) {
        partition.indexed(partition.counters.lastSequence());
        partition.indexBacklogBytes.set(0);
      } else if (partition.descriptor.schema().changes().globalIndexes()) {
        partition.indexBacklogBytes.addAndGet(log.bytes);
      }
    });
    earliestExpiries.forEach(PartitionState::expires);
    if (transactions != null) {
      transactions.apply();
    }
    stateChanges.forEach(Runnable::run);
  }
}
