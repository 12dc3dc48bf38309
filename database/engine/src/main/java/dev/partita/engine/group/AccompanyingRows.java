package dev.partita.engine.group;

import dev.partita.engine.group.GroupCommand.ApplyIndexRows;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.KeyValueStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of global indexes in the same log entry as the changes that they are derived
 * from, if the indexes lie in the same group: a client that writes and then reads an index finds
 * its write, at the cost of one forced write. Rows that do not fit into the entry, or whose indexes
 * are far behind, are left to the followers of the change log.
 */
final class AccompanyingRows {
  /** How many changes the indexes may be behind. */
  private static final int MISSING_MAX = 512;

  private static final long MISSING_BYTES_MAX = 1 << 20;

  private final KeyValueStore store;
  private final ChangeListener changeListener;
  private final IndexRowEvaluator evaluator;
  private final int writeSetBytesMax;

  /**
   * Rows for batches whose write sets, rows included, may have about {@code writeSetBytesMax}
   * bytes.
   */
  AccompanyingRows(
      KeyValueStore store,
      ChangeListener changeListener,
      IndexRowEvaluator evaluator,
      int writeSetBytesMax) {
    this.store = store;
    this.changeListener = changeListener;
    this.evaluator = evaluator;
    this.writeSetBytesMax = writeSetBytesMax;
  }

  /** Adds the rows that are derived from the changes of {@code batch}, as its last commands. */
  void write(Batch batch) {
    for (PartitionState partition : List.copyOf(batch.recordedPartitions())) {
      if (partition.descriptor.schema().changes().globalIndexes()
          && changeListener.writesIndexRows(partition.descriptor)) {
        write(partition, batch);
      }
    }
  }

  private void write(PartitionState partition, Batch batch) {
    Batch.Unindexed unindexed = batch.unindexed(partition);
    List<LoggedChange> changes = unindexed.isComplete() ? new ArrayList<>() : missing(partition);
    if (changes == null) {
      return;
    }
    // Batches in flight may have reached the store meanwhile.
    changes.removeIf(stored -> stored.sequence() >= unindexed.changes().getFirst().sequence());
    changes.addAll(unindexed.changes());
    List<ApplyIndexRows> rows = changeListener.indexRows(partition.descriptor, changes);
    if (rows == null) {
      return;
    }
    long bytes = batch.writeSet.byteSize();
    for (ApplyIndexRows some : rows) {
      bytes += some.queuedBytes();
    }
    if (bytes > writeSetBytesMax) {
      return;
    }
    for (ApplyIndexRows some : rows) {
      Outcome outcome = evaluator.apply(some, IndexRowEvaluator.read(store, some.keys()), batch);
      if (!(outcome instanceof Outcome.Applied)) {
        // Rows that are applied so far are marked as applied, and skipped when they are sent again.
        return;
      }
    }
    batch.indexed(partition);
  }

  /**
   * The changes of earlier entries that the indexes may lack: usually none. Null if there are too
   * many.
   */
  private @Nullable List<LoggedChange> missing(PartitionState partition) {
    long indexedThrough = partition.indexedThrough();
    if (indexedThrough >= partition.counters.lastSequence()) {
      return new ArrayList<>();
    }
    try {
      List<LoggedChange> changes =
          LoggedChange.read(
              store, partition.descriptor.id(), indexedThrough + 1, MISSING_MAX, MISSING_BYTES_MAX);
      boolean isAll =
          changes.size() < MISSING_MAX
              && changes.stream().mapToLong(LoggedChange::recordBytes).sum() < MISSING_BYTES_MAX;
      return isAll ? changes : null;
    } catch (DamagedFileException damage) {
      return null; // The followers of the log wait until it can be read.
    }
  }
}
