package dev.partita.replication.ratis.lifecycle;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.replication.ratis.lifecycle.Diverged.Kind;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Abandon;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Damaged;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Differs;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Rebuild;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Repaired;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Replaced;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Step;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Withdrawn;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Ended;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Fenced;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Halted;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Running;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Starting;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Stopped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The transition function of {@link ReplicaState}. */
final class Transitions {
  private Transitions() {}

  static ReplicaState next(ReplicaState state, ReplicaEvent event) {
    if (state instanceof Ended(boolean isClosed, ReplicaState last)) {
      return event instanceof Step step
          ? new Ended(isClosed || step == Step.CLOSE, last)
          : new Ended(isClosed, next(last, event));
    }
    return switch (event) {
      case Step step -> step(state, step);
      case Damaged(Fault fault, boolean isStopped) -> damaged(state, fault, isStopped);
      case Withdrawn(Fault fault) -> fault.equals(state.fault()) ? withdrawn(state) : state;
      case Differs(Diverged finding) -> differs(state, finding);
      case Rebuild(List<String> sources) -> rebuild(state, sources);
      case Abandon(String reason) ->
          diverge(state, new Diverged(Kind.REBUILDING, List.of(), reason), true);
      case Replaced replaced ->
          replaced.resolved().equals(state.diverged())
              ? withDispute(state, replaced.inherited())
              : state;
      case Repaired(Fault fault) ->
          state.mayBeReplaced() && fault.equals(state.fault()) && !state.is(Kind.REBUILDING)
              ? new Stopped(false, state.diverged())
              : state;
    };
  }

  private static ReplicaState step(ReplicaState state, Step step) {
    Diverged diverged = state.diverged();
    return switch (step) {
      case START -> state.mayStart() ? new Starting(state.isWaitingForSpace(), diverged) : state;
      case STARTED -> state instanceof Starting ? new Running(diverged) : state;
      case STOP -> state.fault() == null ? new Stopped(state.isWaitingForSpace(), diverged) : state;
      case DISK_FULL -> state.fault() == null ? new Stopped(true, diverged) : state;
      case CONFIRMED -> state.is(Kind.DISPUTED) ? withDispute(state, null) : state;
      case REMOVE -> new Ended(false, state);
      case CLOSE -> new Ended(true, state);
    };
  }

  /** A lost log supersedes a damaged store; otherwise the first fault stays. */
  private static ReplicaState damaged(ReplicaState state, Fault fault, boolean isStopped) {
    Fault known = state.fault();
    if (known == null) {
      return new Fenced(fault, !isStopped, state.diverged());
    }
    return fault.isLogLost() && !known.isLogLost()
        ? new Fenced(fault, state.mustWithdraw(), state.diverged())
        : state;
  }

  private static ReplicaState withdrawn(ReplicaState state) {
    return switch (state) {
      case Fenced fenced -> new Fenced(fenced.fault(), false, fenced.diverged());
      case Halted halted -> new Halted(false, halted.diverged());
      case Stopped _, Starting _, Running _, Ended _ -> state;
    };
  }

  private static ReplicaState differs(ReplicaState state, Diverged finding) {
    Diverged known = state.diverged();
    if (known != null && known.kind() != Kind.DISPUTED) {
      return state;
    }
    // A copy of a disputed replica remains a copy.
    return known != null && finding.kind() == Kind.DISPUTED && finding.sources().isEmpty()
        ? withDispute(state, new Diverged(Kind.DISPUTED, known.sources(), finding.reason()))
        : diverge(state, finding, true);
  }

  /** In a dispute, only the operator knows the right source. */
  private static ReplicaState rebuild(ReplicaState state, List<String> sources) {
    Diverged known = state.diverged();
    return known == null || (known.kind() == Kind.DISPUTED && sources.isEmpty())
        ? state
        : diverge(state, new Diverged(Kind.REBUILDING, sources, known.reason()), true);
  }

  static ReplicaState diverge(ReplicaState state, Diverged diverged, boolean mustWithdraw) {
    return switch (diverged.kind()) {
      case DISPUTED -> withDispute(state, diverged);
      case HALTED -> new Halted(mustWithdraw, diverged);
      case REBUILDING -> new Fenced(Fault.ofLog(diverged.reason()), mustWithdraw, diverged);
    };
  }

  private static ReplicaState withDispute(ReplicaState state, @Nullable Diverged dispute) {
    return switch (state) {
      case Stopped _ -> new Stopped(state.isWaitingForSpace(), dispute);
      case Starting _ -> new Starting(state.isWaitingForSpace(), dispute);
      case Running _ -> new Running(dispute);
      case Fenced fenced -> new Fenced(fenced.fault(), fenced.mustWithdraw(), dispute);
      case Halted _, Ended _ -> state;
    };
  }
}
