package dev.partita.engine.ttl;

import dev.partita.base.Agenda;
import dev.partita.base.Clock;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import dev.partita.storage.DamagedFileException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the expired items of one replication group while it leads: a step deletes one page of one
 * partition, and tables take turns, so that one with much to delete does not keep another waiting.
 * It knows when the next item of each partition expires and leaves the partition alone until then.
 */
final class GroupSweep implements Task {
  private static final long MILLIS_PER_SECOND = 1000;

  /** Nothing depends on it: it bounds the harm if a partition were forgotten. */
  private static final long LOOK_AT_ALL_MILLIS = 600_000;

  /** Reading from second 0 crosses the tombstones of all deleted marks, so it is much rarer. */
  private static final long READ_FROM_START_MILLIS = 86_400_000;

  private final ReplicationGroup group;
  private final TableCatalog catalog;
  private final ExpiryPages pages;
  private final Clock clock;
  private final TaskContext context;
  private final ExpirySettings settings;

  /** Null if the rate of the settings is a hard limit. */
  private final @Nullable CatchUp catchUp;

  /**
   * When the next item of each partition expires, by the service clock, or an earlier time. Only
   * steps use this and the fields below.
   */
  private final Agenda<PartitionId> agenda = new Agenda<>();

  /**
   * Partitions with items to delete, by table, and the second from which on they have them; the
   * table whose turn it is comes first.
   */
  private final SequencedMap<Integer, SequencedMap<PartitionId, Long>> waiting =
      new LinkedHashMap<>();

  /** For each partition, a second before which all marks have been deleted. */
  private final Map<PartitionId, Long> sweptBefore = new HashMap<>();

  private long readFromStartAt = Long.MIN_VALUE;
  private long nextPollNanos;

  /** When it last looked for partitions that are due, by the service clock. */
  private long polledAt = Long.MIN_VALUE;

  private long lookAtAllAt = Long.MIN_VALUE;

  private record Turn(TableDescriptor table, PartitionId partition, long firstSecond) {}

  GroupSweep(
      ReplicationGroup group,
      TableCatalog catalog,
      ExpiryPages pages,
      Clock clock,
      TaskContext context,
      ExpirySettings settings,
      @Nullable CatchUp catchUp) {
    this.catchUp = catchUp;
    this.group = group;
    this.catalog = catalog;
    this.pages = pages;
    this.clock = clock;
    this.context = context;
    this.settings = settings;
    this.nextPollNanos = clock.monotonicNanos();
  }

  @Override
  public long step() {
    try {
      long untilPoll = nextPollNanos - clock.monotonicNanos();
      if (untilPoll <= 0) {
        nextPollNanos = clock.monotonicNanos() + settings.pollInterval().toNanos();
        poll();
      }
      Turn turn = takeTurn();
      if (turn == null) {
        long idle = Math.max(0, nextPollNanos - clock.monotonicNanos());
        return TimeUnit.NANOSECONDS.toMillis(idle) + 1;
      }
      CompletableFuture<ExpiryPages.Page> deleted = new CompletableFuture<>();
      int speed = catchUp == null ? 1 : catchUp.speed(turn.partition);
      pages.delete(
          turn.table,
          group,
          turn.partition,
          turn.firstSecond,
          speed * settings.pageItems(),
          deleted::complete);
      return context.await(deleted, page -> endTurn(turn, page, speed));
    } catch (DamagedFileException damage) {
      // Expired items of this partition stay; its turn comes again with the next poll.
      return 0;
    }
  }

  /** Queues the partitions in which an item may have expired. */
  private void poll() {
    pages.dropOldCounts(catalog.allTables().values());
    long now = clock.expiryMillis();
    if (now < polledAt || now >= readFromStartAt) {
      readFromStartAt = now + READ_FROM_START_MILLIS;
      sweptBefore.clear();
    }
    if (now < polledAt || now >= lookAtAllAt) {
      lookAtAllAt = now + LOOK_AT_ALL_MILLIS;
      agenda.clear();
      if (catchUp != null) {
        catchUp.forgetIf(partition -> group.descriptor(partition) == null);
      }
      for (PartitionDescriptor partition : group.partitions()) {
        agenda.put(
            partition.id(), sweptBefore.getOrDefault(partition.id(), 0L) * MILLIS_PER_SECOND);
      }
    }
    polledAt = now;
    group
        .takeNewExpiries()
        .forEach((partition, second) -> {
          agenda.putNoLater(partition, second * MILLIS_PER_SECOND);
          sweptBefore.computeIfPresent(partition, (_, swept) -> Math.min(swept, second));
        });
    long dueAt = agenda.nextDueAt();
    for (PartitionId due = agenda.takeDue(now); due != null; due = agenda.takeDue(now)) {
      PartitionDescriptor partition = group.descriptor(due);
      if (partition != null && partition.schema().timeToLiveAttribute() != null) {
        putInLine(partition.tableId(), due, dueAt / MILLIS_PER_SECOND);
      }
      dueAt = agenda.nextDueAt();
    }
  }

  private void putInLine(int tableId, PartitionId partition, long firstSecond) {
    waiting
        .computeIfAbsent(tableId, _ -> new LinkedHashMap<>())
        .merge(partition, firstSecond, Math::min);
  }

  private @Nullable Turn takeTurn() {
    while (true) {
      Map.Entry<Integer, SequencedMap<PartitionId, Long>> first = waiting.pollFirstEntry();
      if (first == null) {
        return null;
      }
      Map.Entry<PartitionId, Long> partition = first.getValue().pollFirstEntry();
      if (!first.getValue().isEmpty()) {
        waiting.putLast(first.getKey(), first.getValue());
      }
      TableDescriptor table = catalog.find(first.getKey());
      if (table == null || partition == null) {
        continue;
      }
      if (ExpiryPages.attribute(table) != null) {
        return new Turn(table, partition.getKey(), partition.getValue());
      }
      // Its items are being marked, or soon are not any more: the next poll checks again.
      agenda.putNoLater(partition.getKey(), partition.getValue() * MILLIS_PER_SECOND);
    }
  }

  /** Returns the pause that limits the rate of deletions. */
  private long endTurn(Turn turn, ExpiryPages.Page page, int speed) {
    sweptBefore.put(turn.partition, Math.min(page.nextSecond(), polledAt / MILLIS_PER_SECOND));
    if (!page.isLast()) {
      putInLine(turn.table.tableId(), turn.partition, page.nextSecond());
    } else {
      agenda.putNoLater(turn.partition, page.nextAt());
    }
    if (catchUp != null) {
      catchUp.swept(turn.partition, page.nextAt(), clock.expiryMillis());
    }
    // A page grows with the speed; its pause shrinks with it, and ends at full speed.
    return speed == CatchUp.SPEED_MAX
        ? 0
        : page.deletedItems() * MILLIS_PER_SECOND / settings.itemsPerSecondMax() / speed / speed;
  }
}
