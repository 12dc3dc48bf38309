package dev.partita.engine.group;

import dev.partita.base.Clock;
import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.capacity.PartitionMeter;
import dev.partita.engine.capacity.Throttle;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.change.Version;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.engine.group.GroupCommand.MergeItems;
import dev.partita.engine.group.Outcome.Merged;
import dev.partita.model.CapacityUnits;
import dev.partita.model.Item;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.DamagedValueException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates {@link MergeItems}: the greatest version of an item wins. */
final class MergeEvaluator {
  /** Versions further ahead of the wall clock are held, so that they cannot advance this clock. */
  private static final long AHEAD_MILLIS_MAX = 500;

  private static final long READ_BYTES_MAX = 8L << 20;

  private final KeyValueStore store;
  private final GroupState state;
  private final Clock time;
  private final HybridLogicalClock clock;
  private final GroupLimits limits;
  private final ItemEffects effects;
  private final int writeSetBytesMax;

  MergeEvaluator(
      KeyValueStore store,
      GroupState state,
      Clock time,
      HybridLogicalClock clock,
      GroupLimits limits,
      int writeSetBytesMax) {
    this.store = store;
    this.state = state;
    this.time = time;
    this.clock = clock;
    this.limits = limits;
    this.effects = new ItemEffects(limits);
    this.writeSetBytesMax = writeSetBytesMax;
  }

  Outcome merge(MergeItems command, Batch batch) {
    long floor = Tombstones.floor(store, command.tableId());
    long timeMax =
        Math.max(clock.last(), HybridLogicalClock.endOf(time.wallMillis() + AHEAD_MILLIS_MAX));
    List<Outcome> outcomes = new ArrayList<>(command.writes().size());
    for (MergeItems.Write write : command.writes()) {
      try {
        outcomes.add(
            write.write().version().time() > timeMax
                ? new Merged(Merged.Result.HELD)
                : merge(command, write, floor, batch));
      } catch (DamagedFileException | DamagedValueException damage) {
        outcomes.add(new Outcome.Damaged(damage));
      }
    }
    return new Outcome.ItemsApplied(outcomes);
  }

  private Outcome merge(MergeItems command, MergeItems.Write placed, long floor, Batch batch) {
    if (batch.writeSet.byteSize() >= writeSetBytesMax || batch.readBytes >= READ_BYTES_MAX) {
      return new Outcome.Overloaded();
    }
    VersionedWrite write = placed.write();
    byte[] key = VersionedWrite.storageKey(command.tableId(), write.key());
    PartitionState partition = state.taking(placed.partition(), key);
    if (partition == null) {
      return new Outcome.WrongPartition();
    }
    if (!accepts(partition.descriptor.schema(), command.subscription())) {
      return new Outcome.StaleSchema();
    }
    byte[] stored = store.get(ColumnFamily.ITEMS, key);
    StoredItem before = batch.item(key, stored);
    batch.readBytes += StoredItem.sizeOf(before);
    // Versions only grow, so a write that loses now need not wait for a lock.
    Merged.Result result = judge(write, batch.version(key, stored), before != null, floor);
    if (result != Merged.Result.APPLIED) {
      return new Merged(result);
    }
    if (batch.isLocked(key)) {
      return new Outcome.TransactionConflict();
    }
    if (partition.isIndexBacklogFull(limits)) {
      return new Outcome.IndexBacklogFull();
    }
    return apply(partition, key, before, write, command.isMetered(), batch);
  }

  private static boolean accepts(PartitionSchema schema, @Nullable String subscription) {
    return schema.isReplicated()
        && (subscription == null || schema.changes().subscriptions().contains(subscription));
  }

  /** Compares a write with the version of the item or its tombstone, if there is one. */
  private static Merged.Result judge(
      VersionedWrite write, @Nullable Version present, boolean exists, long floor) {
    Version version = write.version();
    if (present == null) {
      return version.time() > floor ? Merged.Result.APPLIED : Merged.Result.DUPLICATE;
    }
    int order = version.compareTo(present);
    if (order > 0 || (order == 0 && exists && write.item() == null)) {
      return Merged.Result.APPLIED;
    }
    return version.member() == present.member() ? Merged.Result.DUPLICATE : Merged.Result.LOST;
  }

  /** Ignores the item collection limit: the region of origin has acknowledged the write. */
  private Outcome apply(
      PartitionState partition,
      byte[] key,
      @Nullable StoredItem before,
      VersionedWrite write,
      boolean isMetered,
      Batch batch) {
    Item item = write.item();
    PartitionMeter meter = partition.meter();
    long now = meter.nanos();
    if (isMetered) {
      Throttle.Limit lacking = meter.refuses(Access.WRITE, key, now);
      Throttle throttle =
          lacking == null
              ? meter.heldByIndex(key, StoredItem.itemOf(before), item, now)
              : new Throttle(Access.WRITE, lacking, null);
      if (throttle != null) {
        return new Outcome.Throttled(throttle);
      }
    }
    StoredItem after = item == null ? null : new StoredItem(item, item.size());
    clock.observe(write.version().time());
    ItemEffects.Change change =
        new ItemEffects.Change(
            partition, key, before, after, ChangeRecord.Kind.CHANGE, clock.next(), 0);
    ItemEffects.Prepared prepared = effects.prepare(batch, change);
    if (isMetered) {
      double units = CapacityUnits.write(WrittenSize.of(meter, before, after));
      meter.chargeWrite(units + prepared.rowUnits(), key, now);
    }
    effects.apply(batch, prepared, write.version(), ItemEffects.Origin.OTHER_REGION);
    return new Merged(Merged.Result.APPLIED);
  }
}
