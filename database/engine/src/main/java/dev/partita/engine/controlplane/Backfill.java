package dev.partita.engine.controlplane;

import dev.partita.base.InvariantBrokenException;
import dev.partita.base.Scheduler;
import dev.partita.engine.fairness.BackfillPace;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.BackfillPosition;
import dev.partita.engine.metadata.CatalogWriter;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.format.DamagedValueException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass over the items of a table, for an index that was added to it or for time to live. Every
 * item is refreshed: its group's writer reads it again and either records its present state in the
 * change log, in order with all changes, or marks when it expires. One partition of each group is
 * walked at a time, in steps on the scheduler: a group's writer must have time for its clients.
 */
final class Backfill {
  private static final Logger LOGGER = LoggerFactory.getLogger(Backfill.class);
  private static final long ITEMS_BETWEEN_POSITIONS = 20_000;
  private static final long BYTES_BETWEEN_POSITIONS = 16 << 20;
  private static final long COUNT_RETRY_MILLIS = 500;

  /** Receives progress on threads of the scheduler; it must not block. */
  interface Listener {
    /** It is time to store {@link #positions()}; {@link #positionsStored} must follow. */
    void advanced(Backfill backfill);

    /** Every item is done, and an index holds all rows. */
    void finished(Backfill backfill);
  }

  private final TableDescriptor table;
  private final PartitionInstaller groups;
  private final int purpose;
  private final CatalogWriter writer;
  private final Scheduler scheduler;
  private final BackfillPace pace;
  private final FatalErrorHandler fatalErrorHandler;
  private final Listener listener;
  private final TimeLeft timeLeft;
  private final List<BackfillWalker> walkers = new ArrayList<>();
  private final Map<ReplicationGroupId, Queue<BackfillWalker>> waiting = new HashMap<>();
  private final AtomicInteger unfinished = new AtomicInteger();
  private final AtomicLong itemsDone = new AtomicLong();
  private final AtomicLong itemsSinceStored = new AtomicLong();
  private final AtomicLong bytesSinceStored = new AtomicLong();
  private final AtomicBoolean storingPositions = new AtomicBoolean();
  private final AtomicBoolean cancelled = new AtomicBoolean();

  /** 0 until the groups have answered. */
  private volatile long itemsTotal;

  /**
   * A pass that begins at the positions stored in {@code table}.
   *
   * @param purpose the number of the index to fill, or {@link BackfillPosition#TIME_TO_LIVE}
   * @param writer of the leadership with which it ends
   */
  Backfill(
      TableDescriptor table,
      int purpose,
      CatalogWriter writer,
      PartitionInstaller groups,
      Scheduler scheduler,
      BackfillPace pace,
      FatalErrorHandler fatalErrorHandler,
      Listener listener) {
    this.table = table;
    this.groups = groups;
    this.purpose = purpose;
    this.writer = writer;
    this.scheduler = scheduler;
    this.pace = pace;
    this.fatalErrorHandler = fatalErrorHandler;
    this.listener = listener;
    for (int index = 0; index < table.partitions().size(); index++) {
      PartitionPlacement placement = table.partitions().get(index);
      BackfillPosition position = storedPosition(placement);
      itemsDone.addAndGet(position.itemsDone());
      BackfillWalker walker = new BackfillWalker(this, groups, table, index, position);
      walkers.add(walker);
      if (!position.finished()) {
        waiting.computeIfAbsent(placement.group(), _ -> new ConcurrentLinkedQueue<>()).add(walker);
        unfinished.incrementAndGet();
      }
    }
    this.timeLeft = new TimeLeft(writer.monotonicNanos(), itemsDone.get());
  }

  private BackfillPosition storedPosition(PartitionPlacement placement) {
    for (BackfillPosition position : table.derived().backfills()) {
      if (position.purpose() == purpose && position.partition().equals(placement.partition())) {
        return position;
      }
    }
    return new BackfillPosition(purpose, placement.partition(), null, 0, false);
  }

  /** Begins; called once. */
  void start() {
    if (unfinished.get() == 0) {
      scheduler.execute(() -> listener.finished(this));
      return;
    }
    countItems();
    waiting.keySet().forEach(this::startNext);
  }

  private void countItems() {
    if (!isCancelled() && unfinished.get() > 0) {
      groups.look(
          PartitionInstaller.ofTable(table),
          installed -> itemsTotal = installed.itemCount(table),
          _ -> schedule(this::countItems, COUNT_RETRY_MILLIS));
    }
  }

  private void startNext(ReplicationGroupId group) {
    Queue<BackfillWalker> queue = waiting.get(group);
    BackfillWalker next = queue == null ? null : queue.poll();
    if (next != null) {
      next.wake();
    }
  }

  BackfillPace pace() {
    return pace;
  }

  int purpose() {
    return purpose;
  }

  int tableId() {
    return table.tableId();
  }

  String tableName() {
    return table.name();
  }

  boolean fillsIndex() {
    return purpose != BackfillPosition.TIME_TO_LIVE;
  }

  boolean fillsVectorIndex() {
    return table.derived().propagatedIndex(purpose) instanceof VectorIndex;
  }

  /** Stops it; what is on its way may still arrive, which harms nothing. */
  void cancel() {
    cancelled.set(true);
  }

  boolean isCancelled() {
    return cancelled.get() || isOfThePast();
  }

  /**
   * Whether it ended with its leadership. The next one starts another from the stored positions.
   */
  boolean isOfThePast() {
    return writer.isOver();
  }

  /** The positions from which it would continue if the node restarted now. */
  List<BackfillPosition> positions() {
    return walkers.stream().map(BackfillWalker::position).toList();
  }

  BackfillProgress progress() {
    PropagatedIndex index = table.derived().propagatedIndex(purpose);
    long done = itemsDone.get();
    return new BackfillProgress(
        table.name(), index == null ? null : index.name(), done, Math.max(done, itemsTotal));
  }

  Optional<Duration> timeLeft() {
    return timeLeft.estimate(writer.monotonicNanos(), itemsDone.get(), itemsTotal);
  }

  void advanced(int items, long bytes) {
    itemsDone.addAndGet(items);
    long newItems = itemsSinceStored.addAndGet(items);
    long newBytes = bytesSinceStored.addAndGet(bytes);
    if ((newItems >= ITEMS_BETWEEN_POSITIONS || newBytes >= BYTES_BETWEEN_POSITIONS)
        && storingPositions.compareAndSet(false, true)) {
      itemsSinceStored.set(0);
      bytesSinceStored.set(0);
      listener.advanced(this);
    }
  }

  /** Called when the listener has stored positions, or could not. */
  void positionsStored() {
    storingPositions.set(false);
  }

  /** A partition of {@code group} is walked; its last rows may still be on their way. */
  void walked(ReplicationGroupId group) {
    startNext(group);
  }

  /** A partition is done, and the indexes hold its rows. */
  void finished() {
    if (unfinished.decrementAndGet() == 0) {
      listener.finished(this);
    }
  }

  void execute(Runnable step) {
    scheduler.execute(() -> guarded(step));
  }

  void schedule(Runnable step, long delayMillis) {
    scheduler.schedule(() -> guarded(step), delayMillis);
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (DamagedFileException | DamagedValueException damage) {
      stopAt(damage);
    } catch (InvariantBrokenException broken) {
      fatalErrorHandler.fatal("stored data is corrupt", broken);
    } catch (RuntimeException defect) {
      // The index stays CREATING; the next start continues it.
      LOGGER.error("a backfill of table {} stopped", table.name(), defect);
      cancel();
    }
  }

  /** Stops at damaged items: an index must not lack the row of any item, so it stays CREATING. */
  void stopAt(RuntimeException damage) {
    LOGGER.error("a backfill of table {} stopped: {}", table.name(), damage.getMessage());
    cancel();
  }
}
