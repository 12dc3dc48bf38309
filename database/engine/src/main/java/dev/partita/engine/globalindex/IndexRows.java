package dev.partita.engine.globalindex;

import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.group.GroupCommand.ApplyIndexRows;
import dev.partita.engine.group.IndexRowWrite;
import dev.partita.engine.group.IndexRowWrite.Cost;
import dev.partita.engine.group.LoggedChange;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.index.RowChange;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.Item;
import dev.partita.model.api.IndexStatus;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** The rows of a table's global indexes that are derived from changes of one partition. */
final class IndexRows {
  private static final int ROW_OVERHEAD_BYTES = 64;

  private final long throughSequence;
  private final Predicate<byte[]> takesKey;
  private final Map<PartitionPlacement, Rows> byPartition = new LinkedHashMap<>();

  private static final class Rows {
    final int tableId;
    final KeyRange range;
    final List<IndexRowWrite> writes = new ArrayList<>();
    int bytes;

    Rows(int tableId, KeyRange range) {
      this.tableId = tableId;
      this.range = range;
    }
  }

  /**
   * The rows that are derived from {@code changes}, which are in order.
   *
   * @param carriedBefore changes up to this sequence may have been carried before, by an earlier
   *     run of the node
   * @param takesKey selects the rows, by whole index partitions
   */
  IndexRows(
      TableDescriptor table,
      List<LoggedChange> changes,
      long carriedBefore,
      Predicate<byte[]> takesKey) {
    this.takesKey = takesKey;
    this.throughSequence = changes.isEmpty() ? 0 : changes.getLast().sequence();
    for (Index any : table.indexes()) {
      if (any instanceof PropagatedIndex index && index.followsChanges()) {
        for (LoggedChange change : changes) {
          // A complete index with all earlier changes has exactly the rows of the old image.
          boolean known = index.status() == IndexStatus.ACTIVE && change.sequence() > carriedBefore;
          if (!known || change.record().kind() != ChangeRecord.Kind.REFRESH) {
            addRows(table, index, change, known);
          }
        }
      }
    }
  }

  private void addRows(
      TableDescriptor table, PropagatedIndex index, LoggedChange change, boolean known) {
    ChangeRecord record = change.record();
    RowChange row =
        index.change(table.keySchema(), record.itemKey(), record.oldImage(), record.newImage());
    if (row.isNothing()) {
      return;
    }
    byte[] oldKey = row.oldKey();
    byte[] newKey = row.newKey();
    Item oldRow = row.oldRow();
    int oldBytes = known && oldRow != null ? oldRow.size() : IndexRowWrite.UNKNOWN;
    int noBytes = known ? IndexRowWrite.NO_ROW : IndexRowWrite.UNKNOWN;
    Cost cost =
        switch (record.kind()) {
          case CHANGE -> Cost.WRITE;
          case REFRESH -> Cost.BACKFILL;
          case EXPIRY, UNCHANGED -> Cost.NOTHING;
        };
    if (oldKey != null && !row.keepsKey()) {
      add(index, new IndexRowWrite(change.sequence(), oldKey, null, oldBytes, cost));
    }
    if (newKey != null) {
      int replaced = row.keepsKey() ? oldBytes : noBytes;
      add(index, new IndexRowWrite(change.sequence(), newKey, row.newRow(), replaced, cost));
    }
  }

  private void add(PropagatedIndex index, IndexRowWrite write) {
    if (!takesKey.test(write.key())) {
      return;
    }
    PartitionMap map = index.partitionMap();
    Rows target =
        byPartition.computeIfAbsent(
            map.placement(write.key()),
            _ ->
                new Rows(
                    index.number(),
                    map.range(map.firstIndexOf(KeyRange.of(write.key(), write.key())))));
    target.writes.add(write);
    Item row = write.row();
    target.bytes +=
        write.key().length + ROW_OVERHEAD_BYTES + (row == null ? 0 : row.encoded().length);
  }

  /** A new target for each of the {@link #commands}. */
  List<Chunk.Target> targets() {
    return byPartition.entrySet().stream()
        .map(each ->
            new Chunk.Target(
                each.getKey().group(), each.getValue().range, new CompletableFuture<>()))
        .toList();
  }

  /**
   * A command for each partition of an index that gets rows.
   *
   * @param source the partition that the changes come from
   * @param epoch of the source
   * @param callbacks by the command's place in the result
   */
  List<ApplyIndexRows> commands(
      PartitionId source, long epoch, IntFunction<Consumer<Outcome>> callbacks) {
    List<ApplyIndexRows> commands = new ArrayList<>(byPartition.size());
    byPartition.forEach((placement, rows) ->
        commands.add(
            new ApplyIndexRows(
                placement.partition(),
                rows.tableId,
                source,
                epoch,
                rows.writes,
                throughSequence,
                rows.bytes,
                callbacks.apply(commands.size()))));
    return commands;
  }
}
