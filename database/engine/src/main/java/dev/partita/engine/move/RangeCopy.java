package dev.partita.engine.move;

import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.metadata.PartitionMove;
import java.util.concurrent.CompletableFuture;

/**
 * Has the source send chunks to the target until the target has nearly caught up. The next chunk is
 * read while the target stores the previous one.
 */
final class RangeCopy {
  private static final int RESTARTS_MAX = 10;
  private static final long DELAY_SLICE_MILLIS = 250;

  /** After this many chunks that do not shorten the backlog, only a freeze can. */
  private static final int STAGNANT_CHUNKS_MAX = 16;

  /** A move may copy changes worth this many times the partition, and a constant amount more. */
  private static final int CHANGES_FACTOR_MAX = 4;

  private static final long CHANGES_BYTES_FREE = 256 << 20;

  private final MoveJob job;

  private long lostSession = MoveStep.NO_SESSION;
  private int restarts;
  private long changesBytes;
  private int shortestBacklog;
  private int stagnantChunks;

  RangeCopy(MoveJob job) {
    this.job = job;
  }

  /** Continues after the last chunk that the target has. */
  void resume() {
    shortestBacklog = Integer.MAX_VALUE;
    stagnantChunks = 0;
    job.delivery.receive(received -> {
      MoveReply.Received from =
          received.session() == lostSession ? MoveReply.Received.NOTHING : received;
      if (from.session() == MoveStep.NO_SESSION) {
        job.enter(MovePhase.COPYING, () -> take(from, export(from.session(), 0, 0)));
      } else {
        take(from, export(from.session(), from.chunks(), 0));
      }
    });
  }

  private CompletableFuture<Outcome> export(long session, long number, long delayMillis) {
    CompletableFuture<Outcome> exported = new CompletableFuture<>();
    PartitionMove move = job.move;
    int bytes = job.parts.bandwidth().chunkBytes();
    MoveStep step =
        new MoveStep.Offer(
            new MoveStep.Export(
                move.parent(), move.child(), session, number, bytes, /* freezes= */ false));
    runAfter(delayMillis, () -> job.submit(move.source(), step, exported::complete));
    return exported;
  }

  /** At a low bandwidth the delay can be minutes, for which a cancellation must not wait. */
  private void runAfter(long millis, Runnable submit) {
    if (millis <= 0 || job.stopReason() != null) {
      submit.run();
    } else if (!job.isOver()) {
      long slice = Math.min(millis, DELAY_SLICE_MILLIS);
      job.parts.scheduler().schedule(() -> runAfter(millis - slice, submit), slice);
    }
  }

  private void take(MoveReply.Received received, CompletableFuture<Outcome> exported) {
    var _ =
        exported.thenAccept(
            outcome -> job.after(0, () -> job.unlessStopped(() -> take(received, outcome))));
  }

  private void take(MoveReply.Received received, Outcome outcome) {
    switch (outcome) {
      case Outcome.OfMove(MoveReply.Offered chunk) -> {
        changesBytes += chunk.hasChanges() ? chunk.bytes() : 0;
        if (changesBytes > CHANGES_BYTES_FREE + CHANGES_FACTOR_MAX * chunk.bytesTotal()) {
          changesBytes = 0;
          job.abandon("the partition is written faster than the move can copy it");
        } else {
          boolean isScanning = chunk.remaining() == MoveReply.Remaining.SCAN;
          job.enter(
              isScanning ? MovePhase.COPYING : MovePhase.CATCHING_UP, () -> carry(received, chunk));
        }
      }
      case Outcome.OfMove(MoveReply.SessionLost _) -> {
        lostSession = received.session();
        if (++restarts > RESTARTS_MAX) {
          restarts = 0;
          job.abandon(
              "the copy had to restart %d times, because the source's leader or the table changed"
                  .formatted(RESTARTS_MAX));
        } else {
          job.resumeAfter(0);
        }
      }
      default -> job.sourceFailed(outcome);
    }
  }

  private void carry(MoveReply.Received before, MoveReply.Offered chunk) {
    long delayMillis = job.delivery.charge(chunk);
    if (isLast(chunk)) {
      job.delivery.deliver(chunk, /* freezes= */ false, before, _ -> job.caughtUp());
    } else {
      long number = chunk.number() + (chunk.isSkipped() ? 0 : 1);
      CompletableFuture<Outcome> next = export(chunk.session(), number, delayMillis);
      job.delivery.deliver(chunk, /* freezes= */ false, before, received -> take(received, next));
    }
  }

  private boolean isLast(MoveReply.Offered chunk) {
    if (chunk.remaining() != MoveReply.Remaining.CHANGES) {
      return chunk.remaining() == MoveReply.Remaining.NOTHING;
    }
    stagnantChunks = chunk.changesLeft() < shortestBacklog ? 0 : stagnantChunks + 1;
    shortestBacklog = Math.min(shortestBacklog, chunk.changesLeft());
    return stagnantChunks >= STAGNANT_CHUNKS_MAX;
  }
}
