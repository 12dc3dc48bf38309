package dev.partita.storage.heap;

import dev.partita.base.RandomSource;
import dev.partita.storage.CachedRead;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyRangeSize;
import dev.partita.storage.Snapshot;
import dev.partita.storage.StorageException;
import dev.partita.storage.StoreStatistics;
import dev.partita.storage.WritableStore;
import dev.partita.storage.WriteSet;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;

/** One store of a {@link HeapVolume}. */
final class HeapStore extends HeapReader implements WritableStore {
  private final Lock volume;
  private final RandomSource random;
  private final Set<HeapSnapshot> snapshots = ConcurrentHashMap.newKeySet();
  private final AtomicLong writes = new AtomicLong();

  /** {@code volume} is held while a write becomes visible. */
  HeapStore(HeapBudget budget, Contents contents, Lock volume, RandomSource random) {
    super(budget, contents);
    this.volume = volume;
    this.random = random;
  }

  @Override
  public void write(WriteSet first, WriteSet second) {
    Contents next = contents().with(first, random).with(second, random);
    volume.lock();
    try {
      var _ = contents(); // Throws if the store was closed meanwhile.
      held = next;
    } finally {
      volume.unlock();
    }
    writes.incrementAndGet();
    budget.written(first);
    budget.written(second);
  }

  @Override
  public CachedRead getCached(ColumnFamily family, byte[] key) {
    byte[] value = get(family, key);
    return value == null ? CachedRead.ABSENT : new CachedRead.Found(value);
  }

  @Override
  public Snapshot snapshot() {
    HeapSnapshot snapshot = HeapSnapshot.open(budget, contents(), snapshots);
    if (held == null) {
      snapshot.close(); // A concurrent close may have missed it.
    }
    return snapshot;
  }

  @Override
  public KeyRangeSize approximateSize(ColumnFamily family, byte[] start, byte[] end) {
    Tree range = Tree.range(contents().tree(family), start, end);
    return new KeyRangeSize(Tree.bytes(range), Tree.count(range));
  }

  @Override
  public long liveDataBytes() {
    return contents().bytes();
  }

  /** There are no buffers. */
  @Override
  public void flush() {}

  @Override
  public void checkpoint(Path target) {
    throw new StorageException("a store on the heap cannot be copied to " + target, null);
  }

  @Override
  public StoreStatistics statistics() {
    return new StoreStatistics(
        writes.get(), 0, 0, 0, 0, 0, liveDataBytes(), StoreStatistics.Stall.NONE, 0);
  }

  @Override
  public void close() {
    volume.lock();
    try {
      release();
    } finally {
      volume.unlock();
    }
    snapshots.forEach(HeapSnapshot::close);
  }
}
