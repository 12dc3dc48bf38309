package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Step;
import dev.partita.replication.ratis.lifecycle.ReplicaLifeCycle;
import dev.partita.replication.ratis.lifecycle.ReplicaState;
import dev.partita.storage.NoSpaceException;
import dev.partita.storage.StoreClosedException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a replica as its {@link ReplicaState} requires. It also restarts one that Ratis
 * has closed, because the disk was full or because the group has other members, which may change.
 */
final class Attendance {
  private static final Logger LOGGER = LoggerFactory.getLogger(Attendance.class);
  private static final long RETRY_MILLIS = 1_000;

  private final NodeParts node;
  private final int groupId;
  private final RaftSeat seat;
  private final RatisLog log;
  private final ReplicaLifeCycle lifeCycle;

  /** Held while the seat is taken or left. */
  private final ReentrantLock changing = new ReentrantLock();

  private final AtomicBoolean isRetryScheduled = new AtomicBoolean();

  Attendance(NodeParts node, int groupId, RaftSeat seat, ReplicaLifeCycle lifeCycle, RatisLog log) {
    this.lifeCycle = lifeCycle;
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
    if (hasEnded()) {
      return;
    }
    if (!NoSpaceException.isCauseOf(cause)) {
      node.fatalErrorHandler().fatal("failed to write the Raft log", cause);
    } else if (lifeCycle.apply(Step.DISK_FULL)) {
      LOGGER.error("group {}: the disk of the Raft log is full, the group waits for room", groupId);
      restartLater();
    }
  }

  /** Notices that Ratis has ended the group here. */
  void tick() {
    if (lifeCycle.state().mayVote()) {
      restartLater();
    }
  }

  private boolean needsRestart() {
    ReplicaState state = lifeCycle.state();
    RaftMember member = log.leadership().member();
    return state.mayStart() || (state.mayVote() && member != null && member.isClosed());
  }

  private boolean hasEnded() {
    return lifeCycle.state() instanceof ReplicaState.Ended;
  }

  /** Changes the files of a replica. */
  interface Maintenance {
    void run() throws IOException;
  }

  /** Stops the replica, runs {@code maintenance}, and restarts it unless it is fenced. */
  void restart(Maintenance maintenance) throws IOException {
    changing.lock();
    try {
      if (hasEnded()) {
        throw new StoreClosedException("group " + groupId + " is closed");
      }
      leave();
      maintenance.run();
    } finally {
      resumeAndUnlock();
    }
  }

  /** Starts the replica, or fences it if its files fail verification. */
  void take() {
    changing.lock();
    try {
      if (lifeCycle.state().mayStart()) {
        leave(); // An earlier start or stop may be incomplete.
        if (lifeCycle.apply(Step.START)) {
          start();
        }
      }
    } finally {
      changing.unlock();
    }
  }

  private void start() {
    boolean wasFull = lifeCycle.state().isWaitingForSpace();
    try {
      Fault fault = seat.take();
      if (fault != null) {
        log.repair().fence(fault, true);
      } else if (lifeCycle.apply(Step.STARTED) && wasFull) {
        LOGGER.warn("group {}: the Raft log has room again", groupId);
      }
    } catch (RuntimeException failed) {
      lifeCycle.apply(Step.STOP);
      throw failed;
    }
  }

  /** Stops the replica. Afterwards no step of Raft touches its files. */
  private void leave() {
    lifeCycle.apply(Step.STOP);
    RaftMember running = log.leadership().member();
    if (running != null) {
      running.rollbacks.update(); // A leader that has stopped no longer reports its followers.
    }
    seat.leave();
    RaftMember member = log.leadership().member();
    if (member != null) {
      member.order.awaitLastStep();
      member.rollbacks.close();
    }
  }

  private void resumeAndUnlock() {
    unlessBusy(this::takeIfRoom);
    changing.unlock();
    restartLater();
  }

  private void restartLater() {
    if (needsRestart() && isRetryScheduled.compareAndSet(false, true)) {
      node.background()
          .execute(() -> {
            unlessBusy(this::leave);
            node.background().schedule(this::retry, RETRY_MILLIS);
          });
    }
  }

  private void retry() {
    unlessBusy(this::takeIfRoom);
    isRetryScheduled.set(false);
    restartLater();
  }

  private void takeIfRoom() {
    // The reserve need not be free: the group may need this replica for reads and deletes.
    if (!(lifeCycle.state().isWaitingForSpace() || node.diskSpace().isLow()) || seat.hasRoom()) {
      take();
    }
  }

  /** Runs a step of a restart that is still needed. The lock's holder may wait for other nodes. */
  private void unlessBusy(Runnable step) {
    if (changing.tryLock()) {
      try {
        if (needsRestart()) {
          step.run();
        }
      } catch (RuntimeException failed) {
        LOGGER.error("group {}: {}", groupId, failed.getMessage());
      } finally {
        changing.unlock();
      }
    }
  }

  /** As {@link RatisLog#isRemoved}. */
  boolean isRemoved(List<Member> others) {
    if (hasEnded() || others.isEmpty()) {
      return hasEnded();
    }
    MembershipQuestion question = new MembershipQuestion(node, groupId, others);
    if (question.isRemoved()) {
      leaveIfRemoved(question);
    }
    return hasEnded();
  }

  /**
   * The group may be about to take the replica back. What it has promised since then must not be
   * deleted: so it promises nothing more, and asks again.
   */
  private void leaveIfRemoved(MembershipQuestion question) {

    changing.lock();
    try {
      leave();
      MembershipQuestion.Answer answer = question.ask();
      if (answer != null
          && answer.isRemoved()
          && log.divergence().compareBeforeRemoval(log.repair().history(), answer.leader())) {
        LOGGER.info("group {}: this replica was removed from the group", groupId);
        lifeCycle.apply(Step.REMOVE);
      }
    } finally {
      resumeAndUnlock();
    }
  }

  /** Stops a replica that is closed. */
  void close() {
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
