package dev.partita.replication.ratis.log;

import dev.partita.base.Invariant;
import dev.partita.replication.AppendCallback;
import dev.partita.replication.AppendOutcome;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ReplicationLog;
import dev.partita.replication.ratis.division.Proposal;
import dev.partita.replication.ratis.division.RaftMember;
import dev.partita.replication.ratis.election.Leadership;
import dev.partita.replication.ratis.election.SpaceWatch;
import dev.partita.replication.ratis.lifecycle.ReplicaStatus;
import dev.partita.replication.ratis.node.NodeContext;
import dev.partita.replication.ratis.store.LogMessage;
import dev.partita.replication.ratis.store.Replica;
import dev.partita.storage.NoSpaceException;
import dev.partita.storage.StorageException;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.WriteSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes entries, applies committed messages, and reports each entry's outcome. */
public final class EntryPipeline {
  /** The largest entry: a transaction of 4 MB with its images fits. */
  public static final int ENTRY_BYTES_MAX = 16 << 20;

  private static final Logger LOGGER = LoggerFactory.getLogger(EntryPipeline.class);

  /** An append times out with an unknown outcome after this long without progress. */
  private static final long UNKNOWN_NANOS = 5_000_000_000L;

  private static final long FULL_DISK_PAUSE_NANOS = 200_000_000;
  private static final long CLOSE_POLL_NANOS = 500_000;

  /** Called with the replica locked. */
  public interface Callbacks {
    /** An empty entry was applied, which may mark the position of a comparison. */
    void markerApplied(long id);

    /** The log would skip a batch. Must not block. */
    void halt(String reason);

    void storeFailed(String message, RuntimeException failure);
  }

  private final NodeContext node;
  private final int groupId;
  private final Replica replica;
  private final SpaceWatch spaceWatch;
  private final ReplicaStatus status;
  private final Callbacks callbacks;
  private final Leadership leadership;
  private final PendingEntries inFlight = new PendingEntries();

  /** The last message with which a leader gave up its lease. Guarded by the replica's lock. */
  private @Nullable TermIndex lastFarewell;

  /** When a piece of a large entry was last committed. */
  private volatile long progressAtNanos;

  private volatile boolean isWaitingForSpace;

  public EntryPipeline(
      NodeContext node,
      int groupId,
      Replica replica,
      Leadership leadership,
      SpaceWatch spaceWatch,
      ReplicaStatus status,
      Callbacks callbacks) {
    this.node = node;
    this.groupId = groupId;
    this.replica = replica;
    this.leadership = leadership;
    this.spaceWatch = spaceWatch;
    this.status = status;
    this.callbacks = callbacks;
    this.progressAtNanos = node.clock().monotonicNanos();
  }

  /**
   * As {@link ReplicationLog#appendAfter}, or {@link ReplicationLog#append} if {@code previous} is
   * null.
   */
  public void append(@Nullable LogPosition previous, LogEntry entry, AppendCallback callback) {
    Invariant.check(entry.groupEpoch() >= 0, "epoch is negative", "is", entry.groupEpoch());
    long term = leadership.term();
    RaftMember present = leadership.member();
    if (status.isClosed() || present == null) {
      callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.CLOSED));
      return;
    }
    if (term == 0 || entry.groupEpoch() != replica.epochOf(term)) {
      callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
      return;
    }
    LogPosition last = previous == null ? replica.position() : previous;
    if (entry.batchNumber() != last.batchNumber() + 1 && leadership.term() != term) {
      // Another leader has logged something since the term was looked at.
      callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
      return;
    }
    Replica.checkFollows(entry, last);
    int bytes = entry.writeSet().byteSize();
    Invariant.check(bytes <= ENTRY_BYTES_MAX, "entry is too large", "bytes", bytes);
    if (!(entry.isUrgent()
        ? node.diskSpace().admitUrgent(bytes)
        : !spaceWatch.isQuorumShort() && node.diskSpace().admit(bytes))) {
      callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.DISK_FULL));
      return;
    }
    PendingEntry pending =
        new PendingEntry(entry, node.format(), callback, term, node.clock().monotonicNanos());
    if (!inFlight.add(pending, previous)) {
      callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
    } else if (replica.applying.isHeldByCurrentThread()) {
      // Ratis may hold its locks while it waits for the thread that applies.
      node.scheduler().execute(() -> propose(present, pending));
    } else {
      propose(present, pending);
    }
  }

  private void propose(RaftMember present, PendingEntry pending) {
    for (Proposal proposal : pending.proposals()) {
      if (!inFlight.contains(pending)) {
        return;
      }
      present.propose(proposal, () -> failed(pending));
    }
  }

  /** One of an entry's messages was not taken, or its leader fell. */
  private void failed(PendingEntry pending) {
    if (pending.isCertainlyNotLogged()) {
      // Ratis may hold its locks.
      node.scheduler().execute(() -> refuse(pending::equals));
    }
  }

  private void refuse(Predicate<PendingEntry> which) {
    for (PendingEntry next = inFlight.remove(which); next != null; next = inFlight.remove(which)) {
      next.callback().appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
    }
  }

  /** Applies a message that most nodes have. Returns only when that is done. */
  void apply(TermIndex at, ByteString message) {
    if (applyOnce(at, message)) {
      return;
    }
    LOGGER.error("group {}: the disk is full, entries wait until there is room", groupId);
    isWaitingForSpace = true;
    try {
      do {
        if (status.isClosed()) {
          throw new StoreClosedException("group " + groupId + " is closed while the disk is full");
        }
        LockSupport.parkNanos(FULL_DISK_PAUSE_NANOS);
      } while (!applyOnce(at, message));
    } finally {
      isWaitingForSpace = false;
    }
    LOGGER.warn("group {}: there is room on the disk again", groupId);
  }

  /** Whether a committed entry cannot be applied until the disk has space. */
  public boolean isWaitingForSpace() {
    return isWaitingForSpace;
  }

  /** Returns false if the disk is full. */
  private boolean applyOnce(TermIndex at, ByteString message) {
    replica.applying.lock();
    try {
      if (replica.contains(at) || replica.isStopped()) {
        return true;
      }
      settleBefore(at.getTerm());
      switch (LogMessage.read(message)) {
        case LogMessage.Renewal(long id) -> {
          replica.skip(at);
          callbacks.markerApplied(id);
        }
        case LogMessage.Farewell _ -> {
          replica.skip(at);
          lastFarewell = at;
        }
        case LogMessage.Piece piece -> {
          replica.hold(at, piece);
          progressAtNanos = node.clock().monotonicNanos();
        }
        case LogMessage.Entry entry -> applyEntry(at, entry);
      }
      return true;
    } catch (NoSpaceException full) {
      return false;
    } catch (StoreClosedException e) {
      throw e;
    } catch (RuntimeException e) {
      callbacks.storeFailed("failed to apply an entry", e);
      throw e;
    } finally {
      replica.applying.unlock();
    }
  }

  private void applyEntry(TermIndex at, LogMessage.Entry entry) {
    String gap = replica.gapBefore(at, entry);
    if (gap != null) {
      replica.stop();
      callbacks.halt(gap);
      abandon();
      return;
    }
    // From here on nobody else answers it, and its write set stays as it is.
    PendingEntry own =
        inFlight.remove(pending -> pending.is(at.getTerm(), entry.position().batchId()));
    WriteSet known = own == null ? null : own.entry().writeSet();
    WriteSet applied;
    try {
      applied = replica.apply(at, entry, known);
    } catch (StorageException e) {
      if (own != null) {
        leadership.end(own.term(), "it failed to apply an entry");
        own.callback().appended(new AppendOutcome.Unknown());
        abandon();
      }
      throw e;
    }
    if (own != null) {
      leadership.committed(own.term(), own.sentAtNanos());
      own.callback()
          .appended(
              applied != null
                  ? new AppendOutcome.Applied(entry.position())
                  : new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
    } else if (applied != null) {
      leadership.applied(applied);
    }
  }

  /** Notes a message of Ratis's own. */
  void applyNothing(TermIndex at) {
    replica.applying.lock();
    try {
      if (!replica.isStopped()) {
        settleBefore(at.getTerm());
        replica.skip(at);
      }
    } finally {
      replica.applying.unlock();
    }
  }

  /**
   * Something of {@code term} is being applied: what was proposed before and is not, never will.
   */
  private void settleBefore(long term) {
    refuse(pending -> pending.term() < term);
  }

  /** Everything that was logged before {@code term}, in which this node leads, is applied. */
  void ready(long term) {
    replica.applying.lock();
    try {
      settleBefore(term);
      leadership.ready(term, replica.applied().equals(lastFarewell));
    } finally {
      replica.applying.unlock();
    }
  }

  public boolean hasEntryInFlight() {
    return inFlight.oldest() != null;
  }

  /** Times out the entries in flight. */
  public void tick(long nowNanos) {
    PendingEntry oldest = inFlight.oldest();
    if (oldest != null
        && nowNanos - oldest.sentAtNanos() > UNKNOWN_NANOS
        && nowNanos - progressAtNanos > UNKNOWN_NANOS) {
      for (PendingEntry pending : inFlight.removeAllWith(oldest)) {
        leadership.end(pending.term(), "an entry was not committed within 5 s");
        pending.callback().appended(new AppendOutcome.Unknown());
      }
    }
  }

  /** Waits a limited time for the outcomes of the entries in flight. */
  public void drain() {
    long start = node.clock().monotonicNanos();
    while (hasEntryInFlight() && node.clock().monotonicNanos() - start < UNKNOWN_NANOS) {
      LockSupport.parkNanos(CLOSE_POLL_NANOS);
    }
  }

  /** Reports the outcomes of the entries in flight as unknown. */
  public void abandon() {
    inFlight
        .removeAll()
        .forEach(pending -> pending.callback().appended(new AppendOutcome.Unknown()));
  }
}
