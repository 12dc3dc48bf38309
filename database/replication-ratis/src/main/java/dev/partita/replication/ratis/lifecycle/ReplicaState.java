package dev.partita.replication.ratis.lifecycle;

import dev.partita.replication.ratis.integrity.Fault;
import org.jspecify.annotations.Nullable;

/** What a replica may do. {@link #on} is the only way from one state to another. */
public sealed interface ReplicaState {
  /** Out of the Raft server or leaving it, and will be started again. */
  record Stopped(boolean isWaitingForSpace, @Nullable Diverged diverged) implements ReplicaState {}

  /** Verifies its files and enters the Raft server. Takes no requests yet. */
  record Starting(boolean isWaitingForSpace, @Nullable Diverged diverged) implements ReplicaState {}

  /** Votes, acknowledges and may lead. */
  record Running(@Nullable Diverged diverged) implements ReplicaState {}

  /** Out of service until it has installed a snapshot. */
  record Fenced(Fault fault, boolean mustWithdraw, @Nullable Diverged diverged)
      implements ReplicaState {}

  /** Out of service, with its files unchanged, until the operator acts. */
  record Halted(boolean mustWithdraw, Diverged diverged) implements ReplicaState {
    @Override
    public Fault fault() {
      return Fault.ofLog("halted: " + diverged.reason());
    }
  }

  /**
   * Removed from its group or closed; never starts again.
   *
   * @param last still takes events, so that a late finding is stored for the next start
   */
  record Ended(boolean isClosed, ReplicaState last) implements ReplicaState {
    @Override
    public @Nullable Fault fault() {
      return last.fault();
    }

    @Override
    public @Nullable Diverged diverged() {
      return last.diverged();
    }
  }

  /** The state of a replica that was just opened. */
  static ReplicaState initial(@Nullable Diverged stored) {
    ReplicaState stopped = new Stopped(false, null);
    return stored == null ? stopped : Transitions.diverge(stopped, stored, false);
  }

  /** The next state; an equal one if the event does not apply. */
  default ReplicaState on(ReplicaEvent event) {
    return Transitions.next(this, event);
  }

  /** If not null, the replica's files must be preserved before they are replaced or deleted. */
  @Nullable Diverged diverged();

  /** If not null, the replica neither leads nor serves reads or snapshots. */
  default @Nullable Fault fault() {
    return null;
  }

  /** Whether it has yet to leave the Raft server and to record its fault. */
  default boolean mustWithdraw() {
    return false;
  }

  /** Whether it has not run since its log met a full disk. */
  default boolean isWaitingForSpace() {
    return false;
  }

  default boolean mayStart() {
    return this instanceof Stopped;
  }

  /** Whether it takes part in Raft: votes, appends and elections. */
  default boolean mayVote() {
    return this instanceof Running;
  }

  /** Whether a snapshot may replace its store. */
  default boolean mayBeReplaced() {
    return switch (this) {
      case Stopped _, Starting _, Running _ -> true;
      case Fenced _ -> !mustWithdraw();
      case Halted _, Ended _ -> false;
    };
  }

  default boolean is(Diverged.Kind kind) {
    Diverged diverged = diverged();
    return diverged != null && diverged.kind() == kind;
  }
}
