package dev.partita.engine.group;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.model.api.ApiError;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.DamagedValueException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates {@link GroupCommand.ApplyItems}. */
final class LoadEvaluator {
  private static final long READ_BYTES_MAX = 8L << 20;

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
    for (TransactionItem item : command.items()) {
      try {
        outcomes.add(apply(item, batch));
      } catch (DamagedFileException | DamagedValueException damage) {
        outcomes.add(new Outcome.Damaged(damage));
      }
    }
    return new Outcome.ItemsApplied(outcomes);
  }

  private Outcome apply(TransactionItem item, Batch batch) {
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
    StoredItem before = batch.item(item.key(), store.get(ColumnFamily.ITEMS, item.key()));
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
