package dev.partita.engine.task;

import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;
import dev.partita.replication.FatalErrorHandler;

/**
 * How a task, or each task of a group, is run.
 *
 * @param name identifies the task in the log
 * @param scheduler runs the steps; if they block, it needs bounded threads of its own
 * @param backoff the delays after consecutive failures
 * @param interrupts whether stopping the task interrupts its running step
 * @param restarts whether a failed task is ended and created again, instead of keeping its state
 * @param fatalErrorHandler is called when a step finds a broken invariant
 */
public record TaskSettings(
    String name,
    Scheduler scheduler,
    Backoff backoff,
    boolean interrupts,
    boolean restarts,
    FatalErrorHandler fatalErrorHandler) {
  private static final Backoff DEFAULT_BACKOFF = new Backoff(100, 4_000);

  /** Backs off from 100 ms to 4 s, does not interrupt, and halts on a broken invariant. */
  public static TaskSettings of(String name, Scheduler scheduler) {
    return new TaskSettings(
        name,
        scheduler,
        DEFAULT_BACKOFF,
        /* interrupts= */ false,
        /* restarts= */ false,
        FatalErrorHandler.halting());
  }

  public TaskSettings withBackoff(Backoff other) {
    return new TaskSettings(name, scheduler, other, interrupts, restarts, fatalErrorHandler);
  }

  /** For steps that block. Note that an interrupt closes a channel that the step is using. */
  public TaskSettings interrupting() {
    return new TaskSettings(
        name, scheduler, backoff, /* interrupts= */ true, restarts, fatalErrorHandler);
  }

  /** For a task whose state a failed step may leave inconsistent. */
  public TaskSettings restarting() {
    return new TaskSettings(
        name, scheduler, backoff, interrupts, /* restarts= */ true, fatalErrorHandler);
  }

  public TaskSettings withFatalErrorHandler(FatalErrorHandler other) {
    return new TaskSettings(name, scheduler, backoff, interrupts, restarts, other);
  }

  TaskSettings forKey(String key) {
    return new TaskSettings(
        name + " " + key, scheduler, backoff, interrupts, restarts, fatalErrorHandler);
  }
}
