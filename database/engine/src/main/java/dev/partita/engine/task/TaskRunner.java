package dev.partita.engine.task;

import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task whenever this node owns it. Each ownership gets a new instance, which is created
 * after the previous one has ended. While this node is not the owner, nothing is scheduled.
 * Thread-safe; only {@link #close} may block.
 */
public final class TaskRunner<T extends Task> implements AutoCloseable {
  /** Creates the task of one ownership, on its scheduler. If it throws, it is retried. */
  @FunctionalInterface
  public interface Factory<O extends Ownership, T extends Task> {
    T create(O ownership, TaskContext context) throws IOException;
  }

  /** An ownership, and how to create its task. */
  private record Assignment<T extends Task>(Ownership ownership, TaskGroup.Factory<T> factory) {}

  private final TaskSettings settings;
  private final Owner<?> owner;
  private final Supplier<@Nullable Assignment<T>> assignments;
  private final Runnable listener = this::reconcile;

  /** The latest ownership for which a task was started. That task may be done. */
  private @Nullable Ownership served;

  private volatile @Nullable TaskLoop<T> loop;
  private boolean isStarted;
  private boolean isClosed;

  /** Creates a runner that does nothing before {@link #start}. */
  public <O extends Ownership> TaskRunner(
      TaskSettings settings, Owner<O> owner, Factory<O, T> factory) {
    this.settings = settings;
    this.owner = owner;
    this.assignments = () -> assignment(owner.current(), factory);
  }

  private static <O extends Ownership, T extends Task> @Nullable Assignment<T> assignment(
      @Nullable O ownership, Factory<O, T> factory) {
    return ownership == null
        ? null
        : new Assignment<>(ownership, context -> factory.create(ownership, context));
  }

  /** From now on, the first step runs as soon as an ownership begins, or now if there is one. */
  public void start() {
    synchronized (this) {
      if (isStarted || isClosed) {
        return;
      }
      isStarted = true;
    }
    owner.addListener(listener);
    reconcile();
  }

  /** Depends only on the current state, so the order of the owner's calls does not matter. */
  private void reconcile() {
    Assignment<T> next = assignments.get();
    synchronized (this) {
      if (isClosed || (served != null && !served.isOver())) {
        return;
      }
      TaskLoop<T> previous = loop;
      served = null;
      if (previous != null) {
        previous.stop();
      } else if (next != null && !next.ownership.isOver()) {
        TaskLoop<T> started = new TaskLoop<>(settings, next.ownership, next.factory, this::ended);
        served = next.ownership;
        loop = started;
        started.start();
      }
    }
  }

  private void ended() {
    synchronized (this) {
      loop = null;
    }
    reconcile();
  }

  /** The task of the current ownership; null if there is none, or it is not created yet or done. */
  public @Nullable T current() {
    TaskLoop<T> running = loop;
    return running == null ? null : running.task();
  }

  /** Wakes the current task, if there is one; see {@link TaskContext#wake}. */
  public void wake() {
    TaskLoop<T> running = loop;
    if (running != null) {
      running.wake();
    }
  }

  /**
   * Stops the task permanently and ends it on this thread. Does not wait for a running step: the
   * task then ends on that thread, and closing the scheduler waits for it.
   */
  @Override
  public void close() {
    TaskLoop<T> running;
    synchronized (this) {
      isClosed = true;
      running = loop;
    }
    owner.removeListener(listener);
    if (running != null) {
      running.stop();
      running.endIfOver();
    }
  }
}
