package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.ReplicaRecord;
import dev.partita.replication.ratis.integrity.Segment;
import dev.partita.storage.NoSpaceException;
import dev.partita.storage.StoreClosedException;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes a replica's store and purges the log before it, except for a tail that is bounded in
 * bytes, entries and age. Each node purges independently, so one that is down holds nothing back.
 */
final class LogUpkeep {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogUpkeep.class);
  private static final long INTERVAL_NANOS = 1_000_000_000;

  /** How many times the usual number of entries a snapshot transfer may hold back. */
  private static final int TRANSFER_FACTOR = 8;

  private final NodeParts node;
  private final int groupId;
  private final Replica replica;
  private final ReplicaRecord record;
  private final StoreCopies copies;
  private final RatisLog log;
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private final AtomicBoolean isForcing = new AtomicBoolean();
  private volatile FlushThreshold threshold;
  private volatile long ranAtNanos;
  private volatile long flushedAtNanos;
  private volatile long flushedBytes;
  private volatile boolean isPurgeDue = true;

  LogUpkeep(
      NodeParts node,
      int groupId,
      Replica replica,
      ReplicaRecord record,
      StoreCopies copies,
      RatisLog log) {
    this.node = node;
    this.groupId = groupId;
    this.replica = replica;
    this.record = record;
    this.copies = copies;
    this.log = log;
    this.threshold = FlushThreshold.draw(node.random());
    this.ranAtNanos = node.clock().monotonicNanos();
    this.flushedAtNanos = ranAtNanos;
  }

  void tick(long nowNanos) {
    boolean isLate = nowNanos - ranAtNanos > INTERVAL_NANOS;
    if (!(isLate || isFlushDue(nowNanos)) || log.isFenced()) {
      return;
    }
    if (isRunning.compareAndSet(false, true)) {
      ranAtNanos = nowNanos;
      node.flushing().execute(() -> run(nowNanos));
    } else if (isLate && isForcing.compareAndSet(false, true)) {
      // The record must be durable within about a second, however long a flush takes.
      ranAtNanos = nowNanos;
      node.background().execute(this::force);
    }
  }

  private boolean isFlushDue(long nowNanos) {
    return threshold.isReached(
        node.budget(),
        replica.appliedBytes() - flushedBytes,
        replica.applied().getIndex() - replica.flushed().getIndex(),
        nowNanos - flushedAtNanos);
  }

  private void force() {
    try {
      forceRecords();
    } catch (IOException | RuntimeException failed) {
      report(failed);
    } finally {
      isForcing.set(false);
    }
  }

  private void forceRecords() throws IOException {
    record.force();
    RaftMember member = log.leadership().member();
    if (member != null) {
      member.rollbacks.storeIfDue();
    }
  }

  private void report(Exception failure) {
    if (!log.isClosed()) {
      LOGGER.warn("group {}: log maintenance failed; retrying: {}", groupId, failure.toString());
    }
  }

  private void run(long nowNanos) {
    try {
      forceRecords();
      if (isFlushDue(nowNanos)) {
        flush(nowNanos);
      }
      long transferLimit = copies.purgeable();
      RaftMember member = log.leadership().member();
      if (isPurgeDue
          && member != null
          && member.division.getInfo().getLifeCycleState().isRunning()) {
        purge(member, transferLimit);
      }
    } catch (IOException | RuntimeException failed) {
      report(failed);
    } finally {
      isRunning.set(false);
    }
  }

  private void flush(long nowNanos) {
    try {
      long appliedBytes = replica.appliedBytes();
      replica.flush();
      flushedBytes = appliedBytes;
      flushedAtNanos = nowNanos;
      threshold = FlushThreshold.draw(node.random());
      isPurgeDue = true;
    } catch (StoreClosedException closed) {
      LOGGER.debug("The store was closed during a flush", closed);
    } catch (NoSpaceException full) {
      LOGGER.warn("{}: the log is kept until there is room", full.getMessage());
    } catch (RuntimeException failed) {
      log.storeFailed("failed to flush a store", failed);
    }
  }

  private void purge(RaftMember member, long transferLimit) throws IOException {
    long flushed = replica.flushed().getIndex();
    long wanted =
        Math.min(flushed, Math.max(flushed - node.budget().keptEntries(), lastExpiredIndex()));
    long allowed = Math.max(transferLimit, flushed - TRANSFER_FACTOR * node.budget().keptEntries());
    isPurgeDue = allowed < wanted;
    member.purge(Math.min(wanted, allowed));
  }

  /** Derived from the files, so that a restart does not extend the retention. */
  private long lastExpiredIndex() throws IOException {
    long oldestMillis = node.clock().expiryMillis() - node.budget().keptFor().toMillis();
    long newerBytes = 0;
    for (Segment segment : Segment.list(node.logDirectory(groupId)).reversed()) {
      File file = segment.path().toFile();
      if (!segment.isOpen()
          && (newerBytes >= node.budget().keptBytes() || file.lastModified() < oldestMillis)) {
        return segment.last();
      }
      newerBytes += file.length();
    }
    return -1;
  }
}
