package dev.partita.engine.task;

import dev.partita.replication.BrokenInvariants;
import java.io.IOException;

/**
 * Repeated work within one ownership. Its methods never run concurrently, and each call sees the
 * effects of the previous one, so state that only they use needs no lock.
 */
@FunctionalInterface
public interface Task {
  /** Returned by the last step. A task that was woken during that step runs another one. */
  long DONE = -1;

  /** Returned by a step to wait for a wake-up. */
  long IDLE = Long.MAX_VALUE;

  /**
   * Runs one step. A step that throws is retried with backoff, unless it found a {@linkplain
   * BrokenInvariants broken invariant}, which halts the node. It may block only if its scheduler
   * has threads for that purpose; otherwise it uses {@link TaskContext#await}.
   *
   * @return the milliseconds until the next step, {@link #IDLE} or {@link #DONE}
   */
  long step() throws IOException;

  /**
   * Releases the task's resources. Called once, after the last step has returned, whether the task
   * is done, deposed, cancelled, closed or restarted. Its sub-tasks have been stopped, but a step
   * of one may still be running.
   */
  default void end() {}
}
