package dev.partita.engine.move;

import dev.partita.engine.group.Handover;
import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;

/**
 * Freezes the source, carries the last changes, seals the source and activates the target. Runs in
 * the table's turn, so that the new map can be stored without waiting, and ignores the bandwidth
 * limit, because clients wait.
 */
final class Cutover {
  /** If the source cannot be sealed within this time, writes resume until the next attempt. */
  private static final long FROZEN_NANOS_MAX = 300_000_000;

  private static final int ATTEMPTS_MAX = 10;
  private static final long POLL_MILLIS = 2;
  private static final long PAUSE_MILLIS_PER_ATTEMPT = 1_000;

  private final MoveJob job;

  private long deadlineNanos;
  private int attempts;

  Cutover(MoveJob job) {
    this.job = job;
  }

  /** Checks first that the target still responds: after the seal, the range waits for it. */
  void start() {
    job.delivery.receive(received -> {
      deadlineNanos = job.parts.clock().monotonicNanos() + FROZEN_NANOS_MAX;
      drain(received);
    });
  }

  private MoveStep export(MoveReply.Received received, boolean freezes) {
    return new MoveStep.Offer(
        new MoveStep.Export(
            job.move.parent(),
            job.move.child(),
            received.session(),
            received.chunks(),
            Integer.MAX_VALUE,
            freezes));
  }

  private void drain(MoveReply.Received before) {
    job.send(
        job.move.source(),
        export(before, /* freezes= */ true),
        outcome -> {
          if (outcome instanceof Outcome.OfMove(MoveReply.Offered chunk)) {
            job.delivery.charge(chunk);
            job.delivery.deliver(
                chunk, /* freezes= */ true, before, received -> seal(received, chunk.remaining()));
          } else {
            job.sourceFailed(outcome);
          }
        });
  }

  private void seal(MoveReply.Received received, MoveReply.Remaining remaining) {
    if (remaining != MoveReply.Remaining.NOTHING) {
      repeat(received, 0);
      return;
    }
    job.send(
        job.move.source(),
        new MoveStep.Seal(job.move.parent(), job.move.child(), received),
        outcome -> {
          switch (outcome) {
            case Outcome.OfMove(MoveReply.Sealed(var handover)) -> {
              job.sealed();
              activate(handover);
            }
            case Outcome.NotReady _ -> repeat(received, POLL_MILLIS);
            default -> job.sourceFailed(outcome);
          }
        });
  }

  private void repeat(MoveReply.Received received, long delayMillis) {
    if (job.parts.clock().monotonicNanos() - deadlineNanos < 0) {
      job.after(delayMillis, () -> drain(received));
    } else {
      // The source keeps the chunk that this reads, for the next attempt.
      job.send(job.move.source(), export(received, /* freezes= */ false), _ -> postpone());
    }
  }

  private void postpone() {
    if (++attempts < ATTEMPTS_MAX) {
      job.resumeAfter(attempts * PAUSE_MILLIS_PER_ATTEMPT);
    } else {
      job.abandon("the partition's writes, transactions or global indexes did not settle");
    }
  }

  /** In the table's turn. */
  void activate(Handover handover) {
    MoveStep step = new MoveStep.Activate(job.move.child(), handover);
    job.enter(
        MovePhase.ACTIVATING,
        () -> job.send(job.move.target(), step, outcome -> activated(handover, outcome)));
  }

  private void activated(Handover handover, Outcome outcome) {
    switch (outcome) {
      case Outcome.Applied _ -> job.switchMap(handover.tokensUntil());
      case Outcome.OfMove(MoveReply.SessionLost _) -> job.copyAgain();
      default -> job.targetFailed(outcome);
    }
  }
}
