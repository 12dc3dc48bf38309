package dev.partita.dax.cache;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.dax.cbor.CborWriter;
import dev.partita.dax.codec.DaxException;
import dev.partita.dax.metrics.DaxCounters;
import dev.partita.dax.metrics.DaxMetric;
import dev.partita.dax.port.DaxCluster;
import dev.partita.dax.port.DaxPorts;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The item cache and the query cache, within one limit of bytes. Thread-safe; hits take no lock.
 *
 * <p>An older value never replaces a newer one:
 *
 * <ul>
 *   <li>The end of a write, and an invalidation, detach the fill that is in progress.
 *   <li>Writes that overlap cannot be ordered, so they invalidate the item.
 *   <li>After an invalidation, or the eviction of a recent write, fills use strongly consistent
 *       reads, because a replica may lag.
 *   <li>A write with an unknown outcome may still be applied, so its item stays uncached for a
 *       while.
 * </ul>
 */
public final class ReplyCache {
  /** How long the last two rules apply to an item. */
  public static final Duration SETTLING_TIME = Duration.ofSeconds(30);

  private static final int KEY_BYTES_MAX = 4000;

  private final Cache<CacheKey, Entry> entries;

  /** The items that were invalidated lately; true if by a write with an unknown outcome. */
  private final Cache<CacheKey, Boolean> unsettled;

  private final Map<CacheKey, Fill> fills = new HashMap<>();
  private final Map<CacheKey, Writers> writers = new HashMap<>();
  private final long itemTtlNanos;
  private final long pageTtlNanos;
  private final Clock clock;
  private final DaxCluster cluster;

  /** Item entries of earlier epochs are invalid. */
  private volatile long epoch;

  /** Until then every item counts as lately invalidated. */
  private volatile long settledNanos;

  private record Entry(CachedReply reply, long storedNanos, long epoch, boolean written) {}

  private static final class Writers {
    private int count;
    private boolean overlapped;
  }

  /** A zero item TTL means no expiry; a zero query TTL means no query cache. */
  public ReplyCache(
      long bytesMax, Duration itemTtl, Duration queryTtl, DaxPorts ports, DaxCounters counters) {
    this.clock = ports.clock();
    this.settledNanos = clock.monotonicNanos();
    this.cluster = ports.cluster();
    this.itemTtlNanos = itemTtl.isZero() ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.convert(itemTtl);
    this.pageTtlNanos = TimeUnit.NANOSECONDS.convert(queryTtl);
    this.unsettled =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .ticker(clock::monotonicNanos)
            .expireAfterWrite(SETTLING_TIME)
            .maximumWeight(bytesMax / 16)
            .weigher((CacheKey key, Boolean _) -> key.heapBytes())
            .evictionListener((@Nullable CacheKey _, @Nullable Boolean _, RemovalCause cause) -> {
              if (cause == RemovalCause.SIZE) {
                unsettleAll();
              }
            })
            .build();
    this.entries =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(bytesMax - bytesMax / 16)
            .weigher(ReplyCache::weight)
            .evictionListener((@Nullable CacheKey key, @Nullable Entry entry, RemovalCause _) -> {
              if (key != null && entry != null) {
                counters.add(DaxMetric.EVICTED_BYTES, weight(key, entry));
                if (entry.written
                    && clock.monotonicNanos() - entry.storedNanos < SETTLING_TIME.toNanos()) {
                  unsettled.asMap().putIfAbsent(key, false);
                }
              }
            })
            .build();
  }

  private static int weight(CacheKey key, Entry entry) {
    return key.heapBytes() + entry.reply.heapBytes();
  }

  /** The estimated memory of all entries. */
  public long bytes() {
    return entries.policy().eviction().orElseThrow().weightedSize().orElse(0);
  }

  /** Whether the query cache is on. */
  public boolean cachesPages() {
    return pageTtlNanos > 0;
  }

  /** The cached reply, or null. */
  @SuppressWarnings("ReferenceEquality")
  public @Nullable CachedReply get(Table table, CacheKey key) {
    Entry entry = entries.getIfPresent(key);
    if (entry == null || entry.reply.table() != table) {
      return null;
    }
    long age = clock.monotonicNanos() - entry.storedNanos;
    boolean isValid =
        key.isPage() ? age < pageTtlNanos : age < itemTtlNanos && entry.epoch == epoch;
    return isValid ? entry.reply : null;
  }

  /**
   * Starts a fill after a miss, or joins the one in progress. The caller must close it. If the
   * entry has arrived meanwhile, the fill is already complete.
   */
  @SuppressWarnings("ReferenceEquality")
  public synchronized Fill fill(Table table, CacheKey key) {
    CachedReply cached = get(table, key);
    if (cached != null) {
      return new Fill(table, key, completedFuture(Optional.of(cached)), false, false);
    }
    Fill running = fills.get(key);
    if (running != null && running.table == table) {
      return new Fill(table, key, running.result, false, false);
    }
    boolean allUnsettled = clock.monotonicNanos() - settledNanos < 0;
    boolean strong = !key.isPage() && (allUnsettled || unsettled.getIfPresent(key) != null);
    Fill fill = new Fill(table, key, new CompletableFuture<>(), true, strong);
    fills.put(key, fill);
    return fill;
  }

  /** Announces a write, before it is sent to the backend. The caller must close it. */
  public synchronized Write write(CacheKey key) {
    Writers others = writers.computeIfAbsent(key, _ -> new Writers());
    others.overlapped |= others.count++ > 0;
    return new Write(key, others);
  }

  /** Applies what another server passed to {@link DaxCluster#invalidate}. */
  public synchronized void invalidate(String tableName, Bytes message) {
    if (message.size() > 0) {
      byte[] bytes = message.array();
      CacheKey key = new CacheKey(tableName, false, Bytes.copyOf(bytes, 1, bytes.length - 1));
      Writers running = writers.get(key);
      if (running != null) {
        running.overlapped = true;
      }
      drop(key, bytes[0] != 0);
    }
  }

  /** Invalidates all items. Pages stay, as they do after any write. */
  @SuppressWarnings("NonAtomicVolatileUpdate")
  public synchronized void invalidateAll() {
    epoch++;
    unsettleAll();
    fills.keySet().removeIf(key -> !key.isPage());
    writers.values().forEach(running -> running.overlapped = true);
  }

  private void unsettleAll() {
    settledNanos = clock.monotonicNanos() + SETTLING_TIME.toNanos();
  }

  private void drop(CacheKey key, boolean outcomeUnknown) {
    fills.remove(key);
    entries.invalidate(key);
    if (outcomeUnknown || !isUncacheable(key)) {
      unsettled.put(key, outcomeUnknown);
    }
  }

  private boolean isUncacheable(CacheKey key) {
    return Boolean.TRUE.equals(unsettled.getIfPresent(key));
  }

  private void store(CacheKey key, CachedReply reply, boolean written) {
    if (!isUncacheable(key)) {
      entries.put(key, new Entry(reply, clock.monotonicNanos(), epoch, written));
    }
  }

  /** One read from the backend, shared by all requests that miss the same key meanwhile. */
  public final class Fill implements AutoCloseable {
    private final Table table;
    private final CacheKey key;
    private final CompletableFuture<Optional<CachedReply>> result;
    private final boolean isOwner;
    private final boolean isStrong;

    private Fill(
        Table table,
        CacheKey key,
        CompletableFuture<Optional<CachedReply>> result,
        boolean isOwner,
        boolean isStrong) {
      this.table = table;
      this.key = key;
      this.result = result;
      this.isOwner = isOwner;
      this.isStrong = isStrong;
    }

    /** Whether the caller must read. If not, it waits for {@link #result}. */
    public boolean isOwner() {
      return isOwner;
    }

    /** Whether the read must be strongly consistent. */
    public boolean isStrong() {
      return isStrong;
    }

    /** The owner's reply or error. Empty if the owner gave up: start another fill. */
    public CompletableFuture<Optional<CachedReply>> result() {
      return result;
    }

    /** Caches the owner's reply, unless the item has changed since the fill began. */
    public void complete(CachedReply reply) {
      synchronized (ReplyCache.this) {
        if (fills.remove(key, this)) {
          store(key, reply, /* written= */ false);
        }
      }
      result.complete(Optional.of(reply));
    }

    /** Passes the owner's error to those who wait. */
    public void fail(DaxException error) {
      detach();
      result.completeExceptionally(error);
    }

    private void detach() {
      synchronized (ReplyCache.this) {
        fills.remove(key, this);
      }
    }

    @Override
    public void close() {
      if (isOwner && !result.isDone()) {
        detach();
        result.complete(Optional.empty());
      }
    }
  }

  /** A write of one item. Only the first outcome counts; closing without one means unknown. */
  public final class Write implements AutoCloseable {
    private final CacheKey key;
    private final Writers all;
    private boolean ended;

    private Write(CacheKey key, Writers all) {
      this.key = key;
      this.all = all;
    }

    /**
     * The write was applied.
     *
     * @param reply what GetItem returns now; null if that is not known
     */
    public void applied(@Nullable CachedReply reply) {
      synchronized (ReplyCache.this) {
        if (!end()) {
          return;
        }
        if (reply == null || all.overlapped) {
          drop(key, false);
        } else {
          fills.remove(key);
          store(key, reply, /* written= */ true);
        }
      }
      tellPeers(false);
    }

    /** The write was certainly not applied. */
    public void rejected() {
      synchronized (ReplyCache.this) {
        end();
      }
    }

    @Override
    public void close() {
      synchronized (ReplyCache.this) {
        if (!end()) {
          return;
        }
        drop(key, true);
      }
      tellPeers(true);
    }

    private boolean end() {
      if (ended) {
        return false;
      }
      ended = true;
      if (--all.count == 0) {
        writers.remove(key);
      }
      return true;
    }

    private void tellPeers(boolean outcomeUnknown) {
      // No item has a longer key.
      if (key.bytes().size() <= KEY_BYTES_MAX) {
        CborWriter message = new CborWriter().raw(outcomeUnknown ? 1 : 0).raw(key.bytes().array());
        cluster.invalidate(key.tableName(), Bytes.wrap(message.toBytes()));
      }
    }
  }
}
