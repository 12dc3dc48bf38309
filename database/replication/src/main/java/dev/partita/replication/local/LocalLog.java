package dev.partita.replication.local;

import dev.partita.base.Invariant;
import dev.partita.replication.AppendCallback;
import dev.partita.replication.AppendOutcome;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.LeadershipListener;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.PositionRecord;
import dev.partita.replication.ReplicationLog;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.NoSpaceException;
import dev.partita.storage.StorageException;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.WritableStore;
import dev.partita.storage.WriteSet;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a group with a single replica: each entry is one write to the store, whose write-ahead
 * log makes it durable. Writes on the caller's thread and calls back before {@code append} returns.
 * It always leads; a new term begins only after the disk was full.
 *
 * <p>An entry and its position are written in one atomic batch, so after a crash the position says
 * exactly which entries are applied.
 *
 * <p>An entry that found the disk full may or may not be there after a crash. Once the store
 * accepts writes again, it is certainly not: see {@link WritableStore#write}.
 */
public final class LocalLog implements ReplicationLog {
  /** The default of {@link #entryBytesMax()}: half a write buffer. */
  public static final int ENTRY_BYTES_MAX = 16 << 20;

  private static final Logger LOGGER = LoggerFactory.getLogger(LocalLog.class);

  /** Why entries are refused at the moment. */
  private enum Refusal {
    NONE,
    CLOSED,
    /** The disk was full, and the store has not recovered yet. */
    DISK_FULL,
    FAILED
  }

  private final WritableStore store;
  private final DiskSpace diskSpace;
  private final FatalErrorHandler fatalErrorHandler;
  private final int entryBytesMax;

  /** Locked while an entry is written, so that close waits for it. */
  private final ReentrantLock appending = new ReentrantLock();

  /** Null before {@link #start}. Like the term, used only by the appending thread. */
  private @Nullable LeadershipListener listener;

  private long term;
  private volatile LogPosition position;
  private volatile Refusal refusal = Refusal.NONE;

  private LocalLog(
      WritableStore store,
      DiskSpace diskSpace,
      FatalErrorHandler fatalErrorHandler,
      int entryBytesMax,
      LogPosition position) {
    this.store = store;
    this.diskSpace = diskSpace;
    this.fatalErrorHandler = fatalErrorHandler;
    this.entryBytesMax = entryBytesMax;
    this.position = position;
  }

  /** Continues the log of {@code store}. Nothing else may write to that store. */
  public static LocalLog open(
      WritableStore store, DiskSpace diskSpace, FatalErrorHandler fatalErrorHandler) {
    return open(store, diskSpace, fatalErrorHandler, ENTRY_BYTES_MAX);
  }

  /** Like the method above, with entries of at most {@code entryBytesMax} bytes. */
  public static LocalLog open(
      WritableStore store,
      DiskSpace diskSpace,
      FatalErrorHandler fatalErrorHandler,
      int entryBytesMax) {
    LogPosition position =
        PositionRecord.decode(store.get(ColumnFamily.META, PositionRecord.key()));
    return new LocalLog(store, diskSpace, fatalErrorHandler, entryBytesMax, position);
  }

  @Override
  public void start(LeadershipListener reported) {
    listener = reported;
    term = Math.max(1, position.groupEpoch());
    reported.leads(term);
  }

  @Override
  public boolean isReplicated() {
    return false;
  }

  @Override
  public boolean holdsLease() {
    return true;
  }

  @Override
  public LogPosition position() {
    return position;
  }

  @Override
  public int entryBytesMax() {
    return entryBytesMax;
  }

  @Override
  public void append(LogEntry entry, AppendCallback callback) {
    Invariant.check(!appending.isHeldByCurrentThread(), "an entry is in flight");
    Invariant.check(appending.tryLock(), "an entry is in flight");
    AppendOutcome outcome;
    try {
      if (listener != null && entry.groupEpoch() < term) {
        outcome = new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER);
      } else {
        checkFollows(entry);
        outcome = write(entry);
      }
    } finally {
      appending.unlock();
    }
    callback.appended(outcome);
  }

  private void checkFollows(LogEntry entry) {
    LogPosition last = position;
    Invariant.check(
        entry.batchNumber() == last.batchNumber() + 1,
        "entry does not follow the last batch",
        "last",
        last.batchNumber());
    Invariant.check(
        entry.groupEpoch() >= last.groupEpoch(), "epoch goes back", "last", last.groupEpoch());
    Invariant.check(
        entry.hybridTime() > last.hybridTime(), "time goes back", "last", last.hybridTime());
    int bytes = entry.writeSet().byteSize();
    Invariant.check(bytes <= entryBytesMax, "entry is too large", "bytes", bytes);
  }

  private AppendOutcome write(LogEntry entry) {
    switch (refusal) {
      case NONE -> {}
      case CLOSED, FAILED -> {
        return new AppendOutcome.NotAppended(AppendOutcome.Reason.CLOSED);
      }
      case DISK_FULL -> {
        // With a listener, a new term must begin first.
        if (listener != null || !recover()) {
          return new AppendOutcome.NotAppended(AppendOutcome.Reason.DISK_FULL);
        }
      }
    }
    WriteSet writeSet = entry.writeSet();
    int bytes = writeSet.byteSize();
    if (!(entry.isUrgent() ? diskSpace.admitUrgent(bytes) : diskSpace.admit(bytes))) {
      return new AppendOutcome.NotAppended(AppendOutcome.Reason.DISK_FULL);
    }
    LogPosition next = entry.position();
    WriteSet positionChange = new WriteSet(128);
    positionChange.put(
        ColumnFamily.META, PositionRecord.key(), PositionRecord.encode(next, writeSet.digest()));
    try {
      store.write(writeSet, positionChange);
    } catch (StoreClosedException e) {
      return new AppendOutcome.NotAppended(AppendOutcome.Reason.CLOSED);
    } catch (NoSpaceException e) {
      LOGGER.error("{}: writes are refused until there is space", e.getMessage());
      refusal = Refusal.DISK_FULL;
      return new AppendOutcome.Unknown();
    } catch (StorageException e) {
      fail(e);
      return new AppendOutcome.Unknown();
    }
    position = next;
    return new AppendOutcome.Applied(next);
  }

  /** Tries whether the store accepts writes again, with an empty write. */
  private boolean recover() {
    byte[] key = PositionRecord.key();
    try {
      byte[] record = store.get(ColumnFamily.META, key);
      if (!PositionRecord.decode(record).equals(position)) {
        throw new StorageException("an entry that found the disk full was applied", null);
      }
      WriteSet same = new WriteSet(128);
      if (record == null) {
        same.delete(ColumnFamily.META, key);
      } else {
        same.put(ColumnFamily.META, key, record);
      }
      store.write(same, new WriteSet());
    } catch (StoreClosedException | NoSpaceException e) {
      return false;
    } catch (StorageException e) {
      fail(e);
      return false;
    }
    LOGGER.warn("the disk has space again: writes are accepted");
    refusal = Refusal.NONE;
    return true;
  }

  private void fail(StorageException cause) {
    refusal = Refusal.FAILED;
    fatalErrorHandler.fatal("an entry could not be made durable", cause);
  }

  @Override
  public void resume() {
    LeadershipListener current = listener;
    if (current != null && isSettled()) {
      term++;
      current.leads(term);
    }
  }

  /**
   * Whether the log accepts entries and knows for each earlier entry whether the store contains it.
   */
  boolean isSettled() {
    appending.lock();
    try {
      return refusal == Refusal.NONE || (refusal == Refusal.DISK_FULL && recover());
    } finally {
      appending.unlock();
    }
  }

  @Override
  public boolean isShortOfSpace() {
    return refusal == Refusal.DISK_FULL || diskSpace.isLow();
  }

  @Override
  public void close() {
    appending.lock();
    try {
      refusal = Refusal.CLOSED;
    } finally {
      appending.unlock();
    }
  }
}
