package dev.partita.engine.testcontrol;

import dev.partita.base.Scheduler;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metering.PartitionSplitter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Splits each partition of a table in the middle, one after another. */
public final class TableSplit {
  private static final long LOOK_MILLIS = 5;
  private static final int LOOKS_MAX = 6_000;

  private final TableCatalog catalog;
  private final int tableId;
  private final PartitionSplitter splitter;
  private final Scheduler scheduler;
  private final Deque<PartitionId> left = new ArrayDeque<>();
  private final CompletableFuture<Integer> done = new CompletableFuture<>();
  private int count;
  private int looks;

  private TableSplit(
      TableCatalog catalog,
      TableDescriptor table,
      PartitionSplitter splitter,
      Scheduler scheduler) {
    this.catalog = catalog;
    this.tableId = table.tableId();
    this.splitter = splitter;
    this.scheduler = scheduler;
    table.partitions().stream().map(PartitionPlacement::partition).forEach(left::add);
  }

  /** Begins, and returns how many partitions were split. Fails if a split takes over 30 s. */
  public static CompletableFuture<Integer> begin(
      TableCatalog catalog,
      TableDescriptor table,
      PartitionSplitter splitter,
      Scheduler scheduler) {
    TableSplit split = new TableSplit(catalog, table, splitter, scheduler);
    split.look();
    return split.done;
  }

  private void look() {
    TableDescriptor table = catalog.find(tableId);
    PartitionId next = left.peekFirst();
    if (table == null || next == null) {
      done.complete(count);
      return;
    }
    if (looks++ == LOOKS_MAX) {
      done.completeExceptionally(
          new TimeoutException(
              "split "
                  + count
                  + " partitions, but the next split is blocked,"
                  + " for example by a delayed index"));
      return;
    }
    PartitionMap map = table.partitionMap();
    int place = map.placeOf(next);
    byte[] middle = place < 0 ? null : map.middle(place);
    if (middle == null) {
      left.removeFirst();
      looks = 0;
      count += place < 0 ? 1 : 0;
      scheduler.execute(this::look);
      return;
    }
    if (map.split() == null) {
      splitter.split(tableId, next, middle);
    }
    scheduler.schedule(this::look, LOOK_MILLIS);
  }
}
