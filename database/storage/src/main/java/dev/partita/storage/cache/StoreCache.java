package dev.partita.storage.cache;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.ResultCache;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.ItemKeyFormat;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The cached results of one store. Any thread may read; one thread at a time writes.
 *
 * <p>Writes are numbered, and each stamps its collections before it is applied. A result is valid
 * while its collection's stamp is no higher than the last write that had completed when the read
 * began.
 */
public final class StoreCache implements ResultCache {
  /** Collections share stamps, so a write also invalidates this fraction of all other results. */
  private static final int STAMPS = 1 << 14;

  private static final Set<ColumnFamily> FAMILIES =
      EnumSet.of(ColumnFamily.ITEMS, ColumnFamily.LOCAL_INDEX_ROWS);

  private final ReadCache cache;
  private final long store;
  private final LongAdder hits = new LongAdder();

  /** Null until the first lookup, so that other stores need not inspect their writes. */
  private volatile @Nullable AtomicLongArray stamps;

  /** The last write that may have changed any collection. */
  private volatile long stampOfAll;

  private volatile long completedWrites;
  private volatile boolean closed;

  StoreCache(ReadCache cache, long store) {
    this.cache = cache;
    this.store = store;
  }

  @Override
  public @Nullable ByteBuffer get(byte[] key) {
    ByteBuffer result = closed ? null : cache.get(store, key, stamp(key));
    if (result != null) {
      hits.increment();
    }
    return result;
  }

  @Override
  public long hits() {
    return hits.sum();
  }

  @Override
  public boolean admits(byte[] key) {
    return cache.isRepeatedMiss(store, key, stamp(key));
  }

  private long stamp(byte[] key) {
    AtomicLongArray current = stamps;
    long own = (current == null ? allocateStamps() : current).get(stampIndex(key, 0, key.length));
    return Math.max(own, stampOfAll);
  }

  @Override
  public long version() {
    return completedWrites;
  }

  @Override
  public void put(byte[] key, long version, ByteBuffer result) {
    cache.put(store, key, version, result);
  }

  private synchronized AtomicLongArray allocateStamps() {
    if (stamps == null) {
      stamps = new AtomicLongArray(STAMPS);
    }
    return stamps;
  }

  /** Call this before applying a write. */
  public void beginWrite(WriteSet first, WriteSet second) {
    invalidate(first);
    invalidate(second);
  }

  private void invalidate(WriteSet changes) {
    long write = completedWrites + 1;
    AtomicLongArray current = stamps;
    if (current == null) {
      stampOfAll = write;
      return;
    }
    changes.forEachKeyInPlace((family, isRange, bytes, offset, length) -> {
      if (!FAMILIES.contains(family)) {
        return;
      }
      if (isRange) {
        stampOfAll = write;
      } else {
        current.set(stampIndex(bytes, offset, length), write);
      }
    });
  }

  /** Call this after a write, even if it has failed. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // there is one writer
  public void endWrite() {
    completedWrites++;
  }

  /** Ends all hits, because the store that replaces this one may have newer data. */
  public void close() {
    closed = true;
  }

  /** Hashes the table and the hash of the partition key, with which a key begins. */
  private static int stampIndex(byte[] bytes, int offset, int length) {
    int hash = 0;
    int prefix = Math.min(length, ItemKeyFormat.partitionKeyLengthOffset());
    for (int index = 0; index < prefix; index++) {
      hash = 31 * hash + bytes[offset + index];
    }
    return hash & (STAMPS - 1);
  }
}
