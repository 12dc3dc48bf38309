package dev.partita.engine.ttl;

import dev.partita.base.Agenda;
import dev.partita.base.Clock;
import dev.partita.engine.group.ExpiringItem;
import dev.partita.engine.group.ExpiryCursor;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TimeToLive;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.TimeToLiveStatus;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the expired items of a partition, a page at a time, and counts them.
 *
 * <p>Source: AWS developer guide, "Time to Live (TTL)": items whose time is more than five years
 * ago are left alone.
 */
final class ExpiryPages {
  private static final Logger LOGGER = LoggerFactory.getLogger(ExpiryPages.class);
  private static final long MILLIS_PER_SECOND = 1000;
  private static final long FIVE_YEARS_SECONDS = 5 * 31_556_952L;

  /** The start of 2010. A clock that shows 1970 must not expire items whose 0 means "never". */
  private static final long EXPIRY_SECOND_MIN = 1_262_304_000;

  /** The memory that a waiting delete holds besides its key. */
  private static final int QUEUED_BYTES = 128;

  private final RequestRouter router;
  private final Clock serviceClock;
  private final Map<Integer, LongAdder> deletedByTable = new ConcurrentHashMap<>();
  private final LongAdder deleted = new LongAdder();

  ExpiryPages(RequestRouter router, Clock serviceClock) {
    this.router = router;
    this.serviceClock = serviceClock;
  }

  /**
   * The outcome of a page.
   *
   * @param deletedItems how many items were deleted
   * @param isLast whether this is the last page for now
   * @param nextSecond no item that is left expires before it; {@link ExpiryCursor#END} if none does
   */
  record Page(int deletedItems, boolean isLast, long nextSecond) {
    /** When the partition is to be looked at again, by the service clock. */
    long nextAt() {
      return nextSecond == ExpiryCursor.END ? Agenda.NEVER : nextSecond * MILLIS_PER_SECOND;
    }
  }

  /** The attribute by which items of the table expire; null if they do not. */
  static @Nullable String attribute(@Nullable TableDescriptor table) {
    TimeToLive timeToLive = table == null ? null : table.derived().timeToLive();
    return table != null
            && timeToLive != null
            && timeToLive.status() == TimeToLiveStatus.ENABLED
            && table.servesItems()
        ? timeToLive.attribute()
        : null;
  }

  /**
   * Deletes a page of items and then calls {@code done}, on any thread. May read the disk. Of a
   * group that another node leads, what cannot be read now is left for later.
   *
   * @param partition of the table, in {@code group}
   * @param firstSecond none of its items expires before, as the previous page returned; 0 for the
   *     first
   */
  void delete(
      TableDescriptor table,
      Group group,
      PartitionId partition,
      long firstSecond,
      int pageItems,
      Consumer<Page> done) {
    if (attribute(table) == null) {
      done.accept(new Page(0, true, ExpiryCursor.END));
      return;
    }
    long now = serviceClock.expiryMillis() / MILLIS_PER_SECOND;
    long oldest = serviceClock.wallMillis() / MILLIS_PER_SECOND - FIVE_YEARS_SECONDS;
    if (oldest > now) {
      // The step is not confirmed, so the items are neither deleted nor skipped as too old.
      done.accept(new Page(0, true, firstSecond));
      return;
    }
    long first = Math.max(firstSecond, Math.max(oldest, EXPIRY_SECOND_MIN));
    CompletableFuture<ExpiryCursor.Page> read =
        group.readExpiring(partition, first, now, pageItems);
    if (read.isDone()) {
      delete(table, now, read.resultNow(), pageItems, done);
      return;
    }
    var _ =
        read.whenComplete((due, failure) -> {
          if (failure == null) {
            delete(table, now, due, pageItems, done);
          } else {
            done.accept(new Page(0, true, first));
          }
        });
  }

  private void delete(
      TableDescriptor table, long now, ExpiryCursor.Page due, int pageItems, Consumer<Page> done) {
    boolean isLast = due.nextSecond() > now;
    if (due.items().isEmpty()) {
      done.accept(new Page(0, isLast, due.nextSecond()));
      return;
    }
    Answers answers = new Answers(table, due, pageItems, isLast, done);
    for (ExpiringItem item : due.items()) {
      router.write(
          table,
          item.key(),
          new ItemWrite.Expire(item.second()),
          QUEUED_BYTES + item.key().length,
          answers::accept);
    }
  }

  /** How many items were deleted since the start. */
  long deleted() {
    return deleted.sum();
  }

  /** How many items of one table were deleted since the start. */
  long deleted(int tableId) {
    LongAdder count = deletedByTable.get(tableId);
    return count == null ? 0 : count.sum();
  }

  /** Drops counts of tables that are gone, before there are more counts than tables. */
  void dropOldCounts(Collection<TableDescriptor> tables) {
    if (deletedByTable.size() > tables.size()) {
      deletedByTable.keySet().retainAll(tables.stream().map(TableDescriptor::tableId).toList());
    }
  }

  /** Collects the outcomes of a page. */
  private final class Answers implements Consumer<Outcome> {
    private final TableDescriptor table;
    private final ExpiryCursor.Page due;
    private final int pageItems;
    private final boolean isLast;
    private final Consumer<Page> done;
    private final AtomicInteger waiting;
    private final AtomicInteger deletedItems = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();

    Answers(
        TableDescriptor table,
        ExpiryCursor.Page due,
        int pageItems,
        boolean isLast,
        Consumer<Page> done) {
      this.pageItems = pageItems;
      this.table = table;
      this.due = due;
      this.isLast = isLast;
      this.done = done;
      this.waiting = new AtomicInteger(due.items().size());
    }

    @Override
    public void accept(Outcome outcome) {
      if (outcome instanceof Outcome.Applied applied) {
        if (applied.before() != null && applied.after() == null) {
          deletedItems.incrementAndGet();
        }
      } else {
        refused.incrementAndGet();
      }
      if (waiting.decrementAndGet() == 0) {
        finish();
      }
    }

    private void finish() {
      int count = deletedItems.get();
      if (count > 0) {
        deleted.add(count);
        deletedByTable.computeIfAbsent(table.tableId(), _ -> new LongAdder()).add(count);
      }
      if (refused.get() > 0) {
        done.accept(new Page(count, true, due.items().getFirst().second()));
        return;
      }
      // An item neither deleted nor refused has another expiry time by now, and another mark.
      if (due.items().size() == pageItems && count == 0) {
        LOGGER.warn(
            "a page of expired items of table {} had only stale expiry marks", table.name());
      }
      done.accept(new Page(count, isLast || count == 0, due.nextSecond()));
    }
  }
}
