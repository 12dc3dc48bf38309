package dev.partita.storage.rocksdb;

import dev.partita.base.Clock;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.rocksdb.DeletedRanges.DeletedRange;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts runs of tombstones that slow down reads, such as the head of a queue. RocksDB compacts
 * only in response to writes, so a run could otherwise stay forever.
 *
 * <p>Cursors report slow steps. Only the slowest one waits, because a run that matters is reported
 * again. Disk reads and preemption are slow too, so the tombstones are counted before compacting.
 * {@link QueueHeads} then lets cursors skip the tombstones that follow, without more compactions.
 */
final class TombstoneRuns {
  private static final Logger LOGGER = LoggerFactory.getLogger(TombstoneRuns.class);

  /** Less than the time to skip {@link #ENTRIES_MIN} entries. */
  private static final long SLOW_NANOS = 50_000;

  /** Counts tombstones and the values that they hide. */
  private static final long ENTRIES_MIN = 4_000;

  private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

  /** Limits this work to a tenth of the time. */
  private static final int PAUSE_FACTOR = 9;

  /** Reading the clock takes a sixth as long as a step, so only a sample is timed. */
  private static final int TIMED_STEPS = 16;

  private static final int CURSORS_PER_SAMPLE = 5;

  /** Its multiples have no short period, so each cursor of a repeated request gets its turn. */
  private static final int GOLDEN_RATIO = 0x9E37_79B9;

  private final AtomicInteger cursors = new AtomicInteger();
  private final Clock clock;
  private final Path directory;
  private final RocksDB database;
  private final ColumnFamilyHandle[] families;
  private final Leases leases;
  private final DeletedRanges compactions;
  private final QueueHeads heads;

  // Written under this lock.
  private volatile long slowestNanos = SLOW_NANOS;
  private @Nullable DeletedRange slowest;
  private boolean isScheduled;

  TombstoneRuns(
      Path directory,
      RocksDB database,
      ColumnFamilyHandle[] families,
      Leases leases,
      DeletedRanges compactions,
      QueueHeads heads,
      Clock clock) {
    this.clock = clock;
    this.directory = directory;
    this.database = database;
    this.families = families;
    this.leases = leases;
    this.compactions = compactions;
    this.heads = heads;
  }

  /** Whether reads of a family begin at deleted keys. The others keep their own positions. */
  static boolean watches(ColumnFamily family) {
    return family == ColumnFamily.ITEMS
        || family == ColumnFamily.LOCAL_INDEX_ROWS
        || family == ColumnFamily.EXPIRY;
  }

  /** How many steps a new cursor must time. The first one is always among them. */
  int timedSteps(ColumnFamily family) {
    if (!watches(family)) {
      return 0;
    }
    int spread = cursors.getAndIncrement() * GOLDEN_RATIO;
    return Integer.toUnsignedLong(spread) < (1L << Integer.SIZE) / CURSORS_PER_SAMPLE
        ? TIMED_STEPS
        : 1;
  }

  /** Whether a step of this duration should be reported. */
  boolean isSlowest(long nanos) {
    return nanos > slowestNanos;
  }

  /** Reports a step over a range without live keys after its start. */
  synchronized void report(DeletedRange range, long nanos) {
    slowest = range;
    slowestNanos = nanos;
    if (!isScheduled) {
      isScheduled = true;
      schedule(PAUSE_NANOS_MIN);
    }
  }

  private void schedule(long delayNanos) {
    var _ = compactions.thread().schedule(this::step, delayNanos, TimeUnit.NANOSECONDS);
  }

  private synchronized @Nullable DeletedRange take() {
    DeletedRange range = slowest;
    slowest = null;
    slowestNanos = SLOW_NANOS;
    isScheduled = range != null;
    return range;
  }

  private void step() {
    DeletedRange range = take();
    if (range == null) {
      return;
    }
    int lease;
    try {
      lease = leases.enter();
    } catch (StoreClosedException closing) {
      return;
    }
    long start = clock.monotonicNanos();
    try {
      if (isRun(range)) {
        heads.watch(range.family(), range.start());
        var _ = compactions.compactIfSafe(range);
      }
    } catch (RocksDBException e) {
      LOGGER.info("store {}: failed to compact tombstones: {}", directory, e.getMessage());
    } finally {
      leases.exit(lease);
      schedule(Math.max(PAUSE_NANOS_MIN, PAUSE_FACTOR * (clock.monotonicNanos() - start)));
    }
  }

  private boolean isRun(DeletedRange range) throws RocksDBException {
    try (Slice end = new Slice(range.end());
        ReadOptions read =
            new ReadOptions()
                .setFillCache(false)
                .setIterateUpperBound(end)
                .setMaxSkippableInternalKeys(ENTRIES_MIN);
        RocksIterator keys = database.newIterator(families[range.family().id()], read)) {
      keys.seek(range.start());
      if (keys.isValid()) {
        keys.next();
      }
      keys.status();
      return false;
    } catch (RocksDBException e) {
      if (!RocksDbErrors.isIncomplete(e)) {
        throw e;
      }
      return true;
    }
  }
}
