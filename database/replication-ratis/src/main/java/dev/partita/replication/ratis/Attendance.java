package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.storage.NoSpaceException;
import dev.partita.storage.StorageException;
import dev.partita.storage.StoreClosedException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a replica take part in its group again when Ratis has ended that: because the disk was full,
 * or because the group has other members, which may change. Only its node decides that it is over.
 */
final class Attendance {
  private static final Logger LOGGER = LoggerFactory.getLogger(Attendance.class);
  private static final long FULL_DISK_PAUSE_MILLIS = 1_000;

  /** How soon a replica that was removed can be taken back, or finds out again that it is out. */
  private static final long REMOVED_PAUSE_MILLIS = 1_000;

  private final NodeParts node;
  private final int groupId;
  private final RaftSeat seat;
  private final RatisLog log;

  /** Held while the seat is taken or left. */
  private final ReentrantLock changing = new ReentrantLock();

  /** Whether the replica will take its seat again. */
  private final AtomicBoolean isAway = new AtomicBoolean();

  private volatile boolean isFull;

  private volatile boolean isOver;

  Attendance(NodeParts node, int groupId, RaftSeat seat, RatisLog log) {
    this.log = log;
    this.node = node;
    this.groupId = groupId;
    this.seat = seat;
  }

  /**
   * The Raft log could not be written. Ratis closes the group then; it goes on once the disk has
   * room again. Any other failure leaves unknown what is on disk.
   */
  void logFailed(Throwable cause) {
    if (isOver) {
      return;
    }
    if (!NoSpaceException.isCauseOf(cause)) {
      node.fatalErrorHandler().fatal("failed to write the Raft log", cause);
    } else if (isAway.compareAndSet(false, true)) {
      isFull = true;
      LOGGER.error("group {}: the disk of the Raft log is full, the group waits for room", groupId);
      node.background().execute(() -> leaveFor(FULL_DISK_PAUSE_MILLIS));
    }
  }

  /** Whether the replica has left its group until its log can be written again. */
  boolean isWaitingForSpace() {
    return isFull && !isOver;
  }

  /** Notices that Ratis has ended the group here. */
  void tick(@Nullable RaftMember member) {
    if (member != null
        && member.isClosed()
        && !log.isFenced()
        && !changing.isLocked()
        && !isOver
        && isAway.compareAndSet(false, true)) {
      LOGGER.debug("group {}: this replica was removed from the group", groupId);
      node.background().execute(() -> leaveFor(REMOVED_PAUSE_MILLIS));
    }
  }

  /** Changes the files of a replica. */
  interface Maintenance {
    void run() throws IOException;
  }

  /** Stops the replica, runs {@code maintenance}, and restarts it unless it is fenced. */
  void restart(Maintenance maintenance) throws IOException {
    changing.lock();
    try {
      if (isOver) {
        throw new StoreClosedException("group " + groupId + " is closed");
      }
      leave();
      maintenance.run();
    } finally {
      isAway.set(true);
      takeAgain();
      changing.unlock();
    }
  }

  /** Starts the replica, or fences it if its files fail verification. */
  void take() {
    changing.lock();
    try {
      Fault fault = log.isFenced() ? null : seat.take();
      if (fault != null) {
        log.repair().fence(fault);
      }
    } finally {
      changing.unlock();
    }
  }

  /** Waits for a start or stop in progress. Once it is false, a fenced replica stays stopped. */
  boolean mayBeRunning() {
    changing.lock();
    try {
      return seat.mayBeRunning();
    } finally {
      changing.unlock();
    }
  }

  /** Stops the replica. Afterwards no step of Raft touches its files. */
  private void leave() {
    seat.leave();
    RaftMember member = log.leadership().member();
    if (member != null) {
      member.order.awaitLastStep();
    }
  }

  private void leaveFor(long millis) {
    changing.lock();
    try {
      leave();
    } catch (StorageException e) {
      LOGGER.error("group {}: {}", groupId, e.getMessage());
    } finally {
      changing.unlock();
    }
    node.background().schedule(this::takeAgain, millis);
  }

  private void takeAgain() {
    // Whoever has the lock may wait for other nodes.
    if (changing.tryLock()) {
      try {
        if (isOver) {
          return;
        }
        // The reserve need not be free: the group may need this replica for reads and deletes.
        if (log.isFenced() || !(isFull || node.diskSpace().isLow()) || seat.hasRoom()) {
          take();
          if (isFull) {
            LOGGER.warn("group {}: the Raft log has room again", groupId);
          }
          isFull = false;
          isAway.set(false);
          return;
        }
      } catch (RuntimeException e) {
        LOGGER.error("group {}: {}", groupId, e.getMessage());
      } finally {
        changing.unlock();
      }
    }
    node.background().schedule(this::takeAgain, FULL_DISK_PAUSE_MILLIS);
  }

  /** As {@link RatisLog#isRemoved}. */
  boolean isRemoved(List<Member> others) {
    if (isOver || others.isEmpty()) {
      return isOver;
    }
    MembershipQuestion question = new MembershipQuestion(node, groupId, others);
    if (question.isRemoved()) {
      leaveIfRemoved(question);
    }
    return isOver;
  }

  /**
   * The group may be about to take the replica back. What it has promised since then must not be
   * deleted: so it promises nothing more, and asks again.
   */
  private void leaveIfRemoved(MembershipQuestion question) {
    boolean wasHere = isAway.compareAndSet(false, true);
    changing.lock();
    try {
      leave();
      MembershipQuestion.Answer answer = question.ask();
      if (answer != null
          && answer.isRemoved()
          && log.divergence().compareBeforeRemoval(log.repair().history(), answer.leader())) {
        LOGGER.info("group {}: this replica was removed from the group", groupId);
        isOver = true;
      }
    } finally {
      changing.unlock();
      if (wasHere && !isOver) {
        node.background().execute(this::takeAgain);
      }
    }
  }

  /** Ends it for good. */
  void close() {
    isOver = true;
    changing.lock();
    try {
      leave();
    } finally {
      changing.unlock();
    }
  }

  /** Other nodes that may have a replica: {@code named}, the leader, members, then all others. */
  List<Member> otherNodes(List<Member> named) {
    RaftMember member = log.leadership().member();
    List<Member> leader =
        Stream.ofNullable(member == null ? null : member.otherLeader()).map(Member::of).toList();
    Set<String> seen = new HashSet<>(Set.of(node.self().id()));
    Members own = log.members();
    return Stream.of(
            named, leader, own.voters(), own.learners(), seat.founders(), node.peers().all())
        .flatMap(List::stream)
        .filter(other -> seen.add(other.id()))
        .map(node.peers()::resolve)
        .toList();
  }
}
