package dev.partita.engine.group;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.model.api.ApiError;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.DamagedValueException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates {@link GroupCommand.ApplyItems}. */
final class LoadEvaluator {
  private static final long READ_BYTES_MAX = 8L << 20;

  /** A seek uses no Bloom filter, so it costs as much as several reads. */
  private static final int RANGE_ITEMS_MIN = 16;

  private final KeyValueStore store;
  private final GroupState state;
  private final HybridLogicalClock clock;
  private final GroupLimits limits;
  private final ItemEffects effects;
  private final int writeSetBytesMax;

  LoadEvaluator(
      KeyValueStore store,
      GroupState state,
      HybridLogicalClock clock,
      GroupLimits limits,
      int writeSetBytesMax) {
    this.store = store;
    this.state = state;
    this.clock = clock;
    this.limits = limits;
    this.effects = new ItemEffects(limits);
    this.writeSetBytesMax = writeSetBytesMax;
  }

  Outcome apply(GroupCommand.ApplyItems command, Batch batch) {
    List<Outcome> outcomes = new ArrayList<>(command.items().size());
    boolean areNew = isEmptyRange(command.items());
    for (TransactionItem item : command.items()) {
      try {
        outcomes.add(apply(item, areNew, batch));
      } catch (DamagedFileException | DamagedValueException damage) {
        outcomes.add(new Outcome.Damaged(damage));
      }
    }
    return new Outcome.ItemsApplied(outcomes);
  }

  /**
   * Whether the keys ascend and the store has no key in their range. One seek then replaces a read
   * of each item, which is the usual case in a restore.
   */
  private boolean isEmptyRange(List<TransactionItem> items) {
    if (items.size() < RANGE_ITEMS_MIN || mayHaveTombstones(items)) {
      return false;
    }
    for (int index = 1; index < items.size(); index++) {
      if (Arrays.compareUnsigned(items.get(index - 1).key(), items.get(index).key()) > 0) {
        return false;
      }
    }
    byte[] last = items.getLast().key();
    byte[] end = Arrays.copyOf(last, last.length + 1);
    try (Cursor cursor =
        store.cursor(ColumnFamily.ITEMS, items.getFirst().key(), end, Direction.FORWARD)) {
      return !cursor.isValid();
    } catch (DamagedFileException _) {
      // Reading each item shows which of them are affected.
      return false;
    }
  }

  /** A seek would step over all of them. A partition has none if each change has added an item. */
  private boolean mayHaveTombstones(List<TransactionItem> items) {
    TransactionItem first = items.getFirst();
    PartitionState partition = state.taking(first.partition(), first.key());
    if (partition == null || !first.partition().equals(items.getLast().partition())) {
      return true;
    }
    PartitionCounters counters = partition.counters;
    return counters.itemCount() != counters.lastSequence();
  }

  private Outcome apply(TransactionItem item, boolean isNew, Batch batch) {
    if (batch.writeSet.byteSize() >= writeSetBytesMax || batch.readBytes >= READ_BYTES_MAX) {
      return new Outcome.Overloaded();
    }
    PartitionState partition = state.taking(item.partition(), item.key());
    if (partition == null) {
      return new Outcome.WrongPartition();
    }
    if (partition.descriptor.schemaVersion() != item.schemaVersion()) {
      return new Outcome.StaleSchema();
    }
    if (batch.isLocked(item.key())) {
      return new Outcome.TransactionConflict();
    }
    if (partition.isIndexBacklogFull(limits)) {
      return new Outcome.IndexBacklogFull();
    }
    StoredItem before =
        batch.item(item.key(), isNew ? null : store.get(ColumnFamily.ITEMS, item.key()));
    batch.readBytes += StoredItem.sizeOf(before);
    return switch (ItemEvaluator.evaluate(item.write(), before, partition.descriptor.schema())) {
      case ItemEffect.Put put ->
          change(partition, item.key(), before, new StoredItem(put.item(), put.size()), batch);
      case ItemEffect.Delete _, ItemEffect.Expire _ ->
          change(partition, item.key(), before, null, batch);
      case ItemEffect.Keep _ -> new Outcome.Applied(before, before);
      case ItemEffect.ConditionFailed _ -> new Outcome.ConditionFailed(before);
      case ItemEffect.Refused refused -> new Outcome.Refused(refused.error(), before);
    };
  }

  private Outcome change(
      PartitionState partition,
      byte[] key,
      @Nullable StoredItem before,
      @Nullable StoredItem after,
      Batch batch) {
    ItemEffects.Prepared prepared =
        effects.prepare(
            batch,
            new ItemEffects.Change(
                partition, key, before, after, ChangeRecord.Kind.CHANGE, clock.next(), 0));
    ApiError refusal = effects.refusal(prepared, 0);
    return refusal == null ? effects.apply(batch, prepared) : new Outcome.Refused(refusal, before);
  }
}
