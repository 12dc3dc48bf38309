package dev.partita.engine.leadercall;

import dev.partita.base.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * How a call outlasts an election.
 *
 * @param scheduler runs the retries and the deadline
 * @param isIdempotent whether a second execution has the same effect and answer as the first. Only
 *     then is the request repeated after an unknown outcome
 * @param deadlineMillis ends the call, including a local attempt, which is not cancelled
 */
public record RetryPolicy(Scheduler scheduler, boolean isIdempotent, int deadlineMillis) {

  /** Runs each step on its own virtual thread: for callers that block or have no scheduler. */
  public static final Scheduler VIRTUAL_THREADS =
      new Scheduler() {
        @Override
        public void execute(Runnable step) {
          Thread.startVirtualThread(step);
        }

        @Override
        public void schedule(Runnable step, long delayMillis) {
          CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, this::execute)
              .execute(step);
        }
      };
}
