package dev.partita.engine.group;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.group.GroupCommand.ApplyIndexRows;
import dev.partita.model.Item;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.StoreReader;
import dev.partita.storage.format.DamagedValueException;
import dev.partita.storage.format.Envelope;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies rows of a global index, each once: a mark for every source partition, part of the same
 * write set, holds the sequence up to which its rows are applied.
 */
final class IndexRowEvaluator {
  /** Stands for a damaged value: no intact one is empty. */
  private static final byte[] UNREADABLE = {};

  private final GroupState state;
  private final HybridLogicalClock clock;

  IndexRowEvaluator(GroupState state, HybridLogicalClock clock) {
    this.state = state;
    this.clock = clock;
  }

  Outcome apply(ApplyIndexRows command, List<byte @Nullable []> stored, Batch batch) {
    PartitionState partition = state.find(command.partition());
    if (partition == null || partition.isClosed()) {
      return new Outcome.WrongPartition();
    }
    if (RetiredSources.contains(partition, command.source())) {
      return new Outcome.Applied(null, null);
    }
    IndexMark mark = batch.indexMark(partition, command.source());
    if (command.sourceEpoch() < mark.epoch()) {
      return new Outcome.WrongPartition();
    }
    for (IndexRowWrite row : command.rows()) {
      if (!partition.descriptor.range().contains(row.key())) {
        return new Outcome.WrongPartition();
      }
    }
    int looked = 0;
    for (IndexRowWrite row : command.rows()) {
      byte[] present = row.mustLook() ? stored.get(looked++) : null;
      if (row.sequence() > mark.sequence()) {
        write(partition, row, replacedBytes(row, present, batch), batch);
      }
    }
    if (command.throughSequence() > mark.sequence() || command.sourceEpoch() > mark.epoch()) {
      IndexMark moved =
          new IndexMark(
              command.sourceEpoch(), Math.max(mark.sequence(), command.throughSequence()));
      batch.setIndexMark(partition, command.source(), moved);
    }
    return new Outcome.Applied(null, null);
  }

  /** Reads rows; {@link #UNREADABLE} stands for those that are damaged. */
  static List<byte @Nullable []> read(StoreReader store, List<byte[]> keys) {
    List<byte @Nullable []> rows = new ArrayList<>(keys.size());
    for (byte[] key : keys) {
      try {
        rows.add(store.get(ColumnFamily.ITEMS, key));
      } catch (DamagedFileException damage) {
        rows.add(UNREADABLE);
      }
    }
    return rows;
  }

  private static int replacedBytes(IndexRowWrite write, byte @Nullable [] stored, Batch batch) {
    if (!write.mustLook()) {
      return write.replacedBytes();
    }
    try {
      StoredItem before = batch.item(write.key(), stored);
      return before == null ? IndexRowWrite.NO_ROW : before.size();
    } catch (DamagedValueException damage) {
      // Unlike an item, a row depends on its change alone: a damaged one can be replaced or
      // deleted. Only its size is not known.
      Item row = write.row();
      return row == null ? 0 : row.size();
    }
  }

  private void write(
      PartitionState partition, IndexRowWrite write, int replacedBytes, Batch batch) {
    Item row = write.row();
    boolean replaces = replacedBytes != IndexRowWrite.NO_ROW;
    int oldSize = replaces ? replacedBytes : 0;
    if (row == null) {
      if (replaces) {
        charge(partition, write, oldSize);
        batch.writeSet.delete(ColumnFamily.ITEMS, write.key());
        batch.counters(partition).change(write.key(), -1, -oldSize);
        batch.setItem(write.key(), null);
      }
      return;
    }
    int size = row.size();
    charge(partition, write, Math.max(oldSize, size));
    long sequence =
        batch.counters(partition).change(write.key(), replaces ? 0 : 1, (long) size - oldSize);
    batch.writeSet.put(
        ColumnFamily.ITEMS,
        write.key(),
        Envelope.seal(
            write.key(), Envelope.Kind.ITEM, size, clock.next(), sequence, row.encoded()));
    batch.setItem(write.key(), new StoredItem(row, size));
  }

  private static void charge(PartitionState partition, IndexRowWrite write, int size) {
    if (write.cost() != IndexRowWrite.Cost.NOTHING) {
      partition.meter().chargeRow(size, write.cost() == IndexRowWrite.Cost.BACKFILL, write.key());
    }
  }
}
