package dev.partita.storage.rocksdb;

import dev.partita.base.Invariant;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.rocksdb.DeletedRanges.DeletedRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** A {@link Cursor} on a RocksDB iterator. RocksDB enforces the bounds. */
final class RocksDbCursor implements Cursor {
  /** A first step that takes longer moves the {@linkplain QueueHeads head of a queue}. */
  private static final long HEAD_NANOS_MAX = 20_000;

  /** Up to this length, a second copy is cheaper than an array that native code allocates. */
  private static final int SCRATCH_BYTES = 512;

  private final byte[] scratch = new byte[SCRATCH_BYTES];
  private final RocksDbStore store;
  private final ColumnFamily family;
  private final Leases leases;
  private final int lease;
  private final Direction direction;
  private final Slice lowerBound;
  private final Slice upperBound;
  private final ReadOptions options;
  private final RocksIterator iterator;
  private int timedSteps;

  /** The present key, if the caller has read it. */
  private byte @Nullable [] key;

  private boolean valid;
  private boolean closed;

  /**
   * What a cursor reads.
   *
   * @param snapshot null for the present state
   * @param heads from {@link QueueHeads#view}, before the snapshot was taken
   */
  record View(@Nullable Snapshot snapshot, long heads, boolean fillsCache) {}

  /** Takes over {@code lease}, even if it throws. */
  RocksDbCursor(
      RocksDbStore store,
      RocksDB database,
      ColumnFamily family,
      ColumnFamilyHandle handle,
      byte[] startInclusive,
      byte[] endExclusive,
      Direction direction,
      View view,
      Leases leases,
      int lease) {
    this.store = store;
    this.family = family;
    this.leases = leases;
    this.lease = lease;
    this.direction = direction;
    this.lowerBound = new Slice(startInclusive);
    this.upperBound = new Slice(endExclusive);
    this.options = new ReadOptions();
    options.setIterateLowerBound(lowerBound);
    if (endExclusive.length > 0) {
      options.setIterateUpperBound(upperBound);
    }
    if (view.snapshot != null) {
      options.setSnapshot(view.snapshot);
    }
    if (!view.fillsCache) {
      options.setFillCache(false);
    }
    this.iterator = database.newIterator(handle, options);
    this.timedSteps = store.tombstones.timedSteps(family);
    try {
      switch (direction) {
        case FORWARD -> beginForward(startInclusive, view.heads);
        case BACKWARD -> beginBackward(endExclusive);
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void beginForward(byte[] startInclusive, long view) {
    byte[] from = store.heads.skip(family, startInclusive, view);
    long started = startStep();
    iterator.seek(from);
    arrive();
    if (endStep(started, from) > HEAD_NANOS_MAX) {
      byte[] to = valid ? iterator.key() : upperBound.data();
      store.heads.sawEmpty(
          family, from, valid || to.length > 0 ? to : RocksDbStore.ABOVE_EVERY_KEY, view);
    }
  }

  private void beginBackward(byte[] endExclusive) {
    long started = startStep();
    iterator.seekToLast();
    arrive();
    endStep(started, endExclusive);
  }

  @Override
  public boolean isValid() {
    checkOpen();
    return valid;
  }

  @Override
  public void next() {
    checkValid();
    byte[] from = key;
    long started = startStep();
    switch (direction) {
      case FORWARD -> iterator.next();
      case BACKWARD -> iterator.prev();
    }
    arrive();
    endStep(started, from);
  }

  @Override
  public byte[] key() {
    checkValid();
    int length = iterator.key(scratch);
    key = length <= SCRATCH_BYTES ? Arrays.copyOf(scratch, length) : iterator.key();
    return key;
  }

  @Override
  public byte[] value() {
    checkValid();
    int length = iterator.value(scratch);
    return length <= SCRATCH_BYTES ? Arrays.copyOf(scratch, length) : iterator.value();
  }

  @Override
  public void seek(byte[] key) {
    checkOpen();
    long started = startStep();
    switch (direction) {
      case FORWARD -> iterator.seek(key);
      case BACKWARD -> iterator.seekForPrev(key);
    }
    arrive();
    endStep(started, key);
  }

  private long startStep() {
    return timedSteps > 0 ? store.clock.monotonicNanos() : 0;
  }

  /** Reports the keys that a slow step has skipped. Returns its duration, or 0 if not timed. */
  private long endStep(long started, byte @Nullable [] from) {
    if (timedSteps == 0) {
      return 0;
    }
    timedSteps--;
    long nanos = store.clock.monotonicNanos() - started;
    if (from != null && store.tombstones.isSlowest(nanos)) {
      boolean forward = direction == Direction.FORWARD;
      byte[] to = valid ? iterator.key() : (forward ? upperBound : lowerBound).data();
      byte[] start = forward ? from.clone() : to;
      byte[] end = forward ? to : from.clone();
      store.tombstones.report(
          new DeletedRange(family, start, end.length == 0 ? RocksDbStore.ABOVE_EVERY_KEY : end),
          nanos);
    }
    return nanos;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      iterator.close();
      options.close();
      upperBound.close();
      lowerBound.close();
      leases.exit(lease);
    }
  }

  /** Checks for errors: an iterator also becomes invalid when a read fails, not only at the end. */
  private void arrive() {
    key = null;
    valid = iterator.isValid();
    if (!valid) {
      try {
        iterator.status();
      } catch (RocksDBException e) {
        throw store.unreadable(family, e);
      }
    }
  }

  private void checkOpen() {
    Invariant.check(!closed, "cursor is used after its close");
  }

  /** Without this check RocksDB would read freed memory. */
  private void checkValid() {
    checkOpen();
    Invariant.check(valid, "cursor is not on a key");
  }
}
