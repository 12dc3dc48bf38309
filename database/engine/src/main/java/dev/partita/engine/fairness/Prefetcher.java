package dev.partita.engine.fairness;

import dev.partita.base.Clock;
import dev.partita.storage.CachedRead;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.StorageException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the items of waiting commands on other threads, so that a group's writer finds them cached
 * instead of reading the disk key by key. It only warms the cache: commands keep their place in the
 * queue, and the writer reads for itself.
 *
 * <p>A hand-off costs more than a cached read, so prefetching needs credit. A slow evaluation
 * grants a few keys as a probe, and each prefetch that waited for the disk earns more. Thread-safe.
 */
public final class Prefetcher {
  private static final Logger LOGGER = LoggerFactory.getLogger(Prefetcher.class);

  /** Time off the processor: a read from the page cache may be slow too, but does not wait. */
  private static final long DISK_WAIT_NANOS_MIN = 30_000;

  private static final long SLOW_UNIT_NANOS_MIN = 20_000;
  private static final long PROBE_INTERVAL_NANOS = 100_000_000;
  private static final int PROBE_KEYS = 8;

  /** Prefetching continues while one key in this many needs the disk. */
  private static final int KEYS_PER_DISK_READ = 6;

  private static final int CREDIT_MAX = 4_096;
  private static final int TASK_KEYS_MAX = 8;

  private final Clock clock;
  private final AtomicInteger credit = new AtomicInteger();
  private volatile @Nullable Predicate<Runnable> threads;
  private volatile LongSupplier threadCpuNanos = () -> 0;
  private volatile long lastProbeNanos;

  /** A prefetcher that does nothing before {@link #start}. */
  public Prefetcher(Clock clock) {
    this.clock = clock;
    this.lastProbeNanos = clock.monotonicNanos() - PROBE_INTERVAL_NANOS;
  }

  /**
   * From now on reads run on {@code pool}, which returns false if it has no room.
   *
   * @param cpuNanos the processor time of the calling thread; a constant if it is not known
   */
  public void start(Predicate<Runnable> pool, LongSupplier cpuNanos) {
    threadCpuNanos = cpuNanos;
    threads = pool;
  }

  /** Records that the writer needed {@code nanos} to evaluate {@code units} of work. */
  public void evaluated(long units, long nanos) {
    if (threads != null && nanos >= units * SLOW_UNIT_NANOS_MIN) {
      long now = clock.monotonicNanos();
      if (now - lastProbeNanos >= PROBE_INTERVAL_NANOS) {
        lastProbeNanos = now;
        credit.accumulateAndGet(PROBE_KEYS, Math::max);
      }
    }
  }

  /** Whether {@link #prefetch} is likely to save time. */
  public boolean isWorthwhile() {
    return credit.get() > 0;
  }

  /** Starts to read items by their storage keys. Never blocks. */
  public void prefetch(KeyValueStore store, List<byte[]> keys) {
    Predicate<Runnable> pool = threads;
    for (int from = 0; pool != null && from < keys.size(); from += TASK_KEYS_MAX) {
      List<byte[]> some = keys.subList(from, Math.min(keys.size(), from + TASK_KEYS_MAX));
      if (!pool.test(() -> read(store, some))) {
        return;
      }
      credit.addAndGet(-some.size());
    }
  }

  private long waitedNanos() {
    long cpuNanos = threadCpuNanos.getAsLong();
    return clock.monotonicNanos() - cpuNanos;
  }

  private void read(KeyValueStore store, List<byte[]> keys) {
    try {
      for (byte[] key : keys) {
        if (store.getCached(ColumnFamily.ITEMS, key) instanceof CachedRead.NotCached) {
          long before = waitedNanos();
          var _ = store.get(ColumnFamily.ITEMS, key);
          if (waitedNanos() - before >= DISK_WAIT_NANOS_MIN) {
            credit.updateAndGet(left -> Math.min(CREDIT_MAX, left + KEYS_PER_DISK_READ));
          }
        }
      }
    } catch (StorageException failure) {
      // The writer reads the same keys and reports the failure to the caller.
      LOGGER.debug("failed to prefetch an item", failure);
    }
  }
}
