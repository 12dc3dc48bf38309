package dev.partita.engine.globalindex;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.group.GroupCommand.ApplyIndexRows;
import dev.partita.engine.group.LoggedChange;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import dev.partita.engine.task.TaskGroup;
import dev.partita.storage.DamagedFileException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Carries the changes of one partition into the global indexes of its table, a chunk at a time: the
 * next chunk is read when every index partition has applied the one before.
 */
final class IndexPropagator {
  private static final int CHUNK_RECORDS_MAX = 512;
  private static final long CHUNK_BYTES_MAX = 1 << 20;
  private static final long RETRY_MILLIS = 20;
  private static final long DAMAGE_RETRY_MILLIS = 1_000;

  /** Answers wait for this many retries while an index partition is being split or moved. */
  private static final int REPLANS_AWAITED = 25;

  private final IndexPropagation propagation;
  private final int tableId;
  private final PartitionId source;
  private final ReplicationGroup group;
  private final TaskGroup tasks;
  private final CatalogBarrier barrier;

  /** Changes up to this sequence may have been carried before, by an earlier leadership. */
  private final long carriedBefore;

  /** Null before the first step. Rows that are written beside their items never need one. */
  private volatile @Nullable TaskContext context;

  /**
   * Whether a step runs, will run or waits for index partitions. Wake-ups meanwhile do not reach
   * the task, so they take no lock and do not shorten the delay of a retry.
   */
  private final AtomicBoolean busy = new AtomicBoolean();

  /** Whether there may be records that no step has seen. */
  private volatile boolean woken;

  /** How often the present chunk has failed. */
  private int failures;

  /**
   * A propagator of the partition {@code source} of {@code group}.
   *
   * @param tasks of the group's present leadership
   */
  IndexPropagator(
      IndexPropagation propagation,
      int tableId,
      PartitionId source,
      ReplicationGroup group,
      TaskGroup tasks) {
    this.propagation = propagation;
    this.tableId = tableId;
    this.source = source;
    this.group = group;
    this.tasks = tasks;
    this.barrier = propagation.newBarrier();
    this.carriedBefore = group.lastSequence(source);
  }

  /** The group of the partition. */
  ReplicationGroup group() {
    return group;
  }

  PartitionId partition() {
    return source;
  }

  /** Whether its leadership is over; the next leadership needs a new propagator. */
  boolean isOver() {
    return tasks.isOver();
  }

  boolean isPartitionGone() {
    return group.descriptor(source) == null;
  }

  /** Whether the indexes have all changes, and the partition is still there. */
  boolean isUpToDate() {
    return group.indexedThrough(source) >= group.lastSequence(source) && !isPartitionGone();
  }

  /** Looks for new records soon. Any thread. */
  void wake() {
    woken = true;
    if (busy.compareAndSet(false, true)) {
      TaskContext started = context;
      if (started == null) {
        String key = "(partition " + source.value() + ", #" + propagation.nextTaskNumber() + ")";
        tasks.ensure(key, this::createTask);
      } else {
        started.wake();
      }
    }
  }

  private Task createTask(TaskContext created) {
    context = created;
    return () -> step(created);
  }

  private long rest() {
    busy.set(false);
    return woken && busy.compareAndSet(false, true) ? 0 : Task.IDLE;
  }

  private long step(TaskContext task) {
    woken = false;
    PartitionDescriptor descriptor = group.descriptor(source);
    if (descriptor != null && !barrier.isOpen(descriptor)) {
      group.releaseAnswers(source);
      return RETRY_MILLIS;
    }
    TableDescriptor table = propagation.table(tableId);
    if (table == null || descriptor == null) {
      propagation.forget(this); // The table is gone.
      group.releaseAnswers(source);
      return Task.DONE;
    }
    long delayMillis = propagation.delayMillis(table.name());
    if (delayMillis != 0) {
      group.releaseAnswers(source);
    }
    if (delayMillis == PropagationDelay.HELD) {
      return RETRY_MILLIS;
    }
    // Sequences without a record, of writes that changed nothing, count as carried too.
    long lastSequence = group.lastSequence(source);
    List<LoggedChange> changes;
    try {
      changes =
          group.changes(
              source, group.indexedThrough(source) + 1, CHUNK_RECORDS_MAX, CHUNK_BYTES_MAX);
    } catch (DamagedFileException damage) {
      // The indexes would lack rows. Once they are deleted or created again, this can continue.
      return DAMAGE_RETRY_MILLIS;
    }
    List<LoggedChange> due = delayMillis == 0 ? changes : due(changes, delayMillis);
    if (due.isEmpty()) {
      if (changes.isEmpty()) {
        group.indexed(source, lastSequence, 0);
        return rest();
      }
      return RETRY_MILLIS;
    }
    // Read after the changes, so that it has every index that must get them.
    PartitionDescriptor current = group.descriptor(source);
    TableDescriptor latest = current == null ? null : barrier.table(current);
    if (latest == null) {
      return 0;
    }
    Chunk chunk = new Chunk(due);
    chunk.send(due, latest, descriptor.epoch());
    return task.await(chunk.answered, isApplied -> afterChunk(task, chunk, isApplied));
  }

  /** Reads the next chunk without another pass through the scheduler. */
  private long afterChunk(TaskContext task, Chunk chunk, boolean isApplied) {
    if (isApplied) {
      failures = 0;
      return step(task);
    }
    // Sent again as a whole; applied rows are skipped.
    if (chunk.isUnavailable || ++failures > REPLANS_AWAITED) {
      group.releaseAnswers(source);
    }
    return RETRY_MILLIS;
  }

  private List<LoggedChange> due(List<LoggedChange> changes, long delayMillis) {
    long before = propagation.wallMillis() - delayMillis;
    int count = 0;
    while (count < changes.size()
        && HybridLogicalClock.wallMillis(changes.get(count).record().writeTime()) <= before) {
      count++;
    }
    return changes.subList(0, count);
  }

  /** Whether all global indexes of the table lie in the group of this partition. */
  boolean isBesideIndexes(TableDescriptor table) {
    for (Index index : table.indexes()) {
      if (index instanceof PropagatedIndex own && !isBeside(own.partitionMap())) {
        return false;
      }
    }
    return true;
  }

  private boolean isBeside(PartitionMap map) {
    for (PartitionPlacement placement : map.partitions()) {
      if (!placement.group().equals(group.id())) {
        return false;
      }
    }
    return true;
  }

  /** The index rows of changes; null if they cannot be written in the same log entry. */
  @Nullable List<ApplyIndexRows> rows(PartitionDescriptor descriptor, List<LoggedChange> changes) {
    TableDescriptor table = barrier.table(descriptor);
    return table == null || !isBesideIndexes(table)
        ? null
        : new IndexRows(table, changes, carriedBefore)
            .commands(source, descriptor.epoch(), _ -> {});
  }

  /**
   * Some changes on their way to the index partitions. It does not keep them: only their rows wait,
   * in queues that have a budget.
   */
  private final class Chunk {
    private final long lastSequence;
    private final long recordBytes;
    private final AtomicInteger missing = new AtomicInteger();

    /** Whether all index partitions have applied it. */
    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

    private volatile boolean failed;
    private volatile boolean isUnavailable;

    Chunk(List<LoggedChange> changes) {
      this.lastSequence = changes.getLast().sequence();
      this.recordBytes = changes.stream().mapToLong(LoggedChange::recordBytes).sum();
    }

    void send(List<LoggedChange> changes, TableDescriptor table, long epoch) {
      IndexRows rows = new IndexRows(table, changes, carriedBefore);
      List<ReplicationGroupId> groups = rows.groups();
      if (groups.isEmpty()) {
        finish();
        return;
      }
      missing.set(groups.size());
      List<ApplyIndexRows> commands = rows.commands(source, epoch, this::answered);
      for (int index = 0; index < groups.size(); index++) {
        propagation.group(groups.get(index)).submit(commands.get(index));
      }
    }

    private void answered(Outcome outcome) {
      if (!(outcome instanceof Outcome.Applied)) {
        failed = true;
        if (!(outcome instanceof Outcome.WrongPartition)) {
          isUnavailable = true;
        }
      }
      if (missing.decrementAndGet() == 0 && !tasks.isOver()) {
        if (failed) {
          answered.complete(false);
        } else {
          finish();
        }
      }
    }

    /** Runs on the answering thread, because it releases the answers that wait for the indexes. */
    private void finish() {
      group.indexed(source, lastSequence, recordBytes);
      answered.complete(true);
    }
  }
}
