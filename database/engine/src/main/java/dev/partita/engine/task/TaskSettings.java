package dev.partita.engine.task;

import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;

/**
 * How a task, or each task of a group, is run.
 *
 * @param name identifies the task in the log
 * @param scheduler runs the steps; if they block, it needs bounded threads of its own
 * @param backoff the delays after consecutive failures
 * @param interrupts whether stopping the task interrupts its running step
 */
public record TaskSettings(String name, Scheduler scheduler, Backoff backoff, boolean interrupts) {
  private static final Backoff DEFAULT_BACKOFF = new Backoff(100, 4_000);

  /** Backs off from 100 ms to 4 s and does not interrupt. */
  public static TaskSettings of(String name, Scheduler scheduler) {
    return new TaskSettings(name, scheduler, DEFAULT_BACKOFF, /* interrupts= */ false);
  }

  public TaskSettings withBackoff(Backoff other) {
    return new TaskSettings(name, scheduler, other, interrupts);
  }

  /** For steps that block. Note that an interrupt closes a channel that the step is using. */
  public TaskSettings interrupting() {
    return new TaskSettings(name, scheduler, backoff, /* interrupts= */ true);
  }

  TaskSettings forKey(String key) {
    return new TaskSettings(name + " " + key, scheduler, backoff, interrupts);
  }
}
