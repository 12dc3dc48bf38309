package dev.partita.engine.task;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keyed tasks within one ownership, such as one for each table. Tasks with different keys may run
 * concurrently and back off independently; two with the same key never overlap. The caller limits
 * the number of keys. Thread-safe; only {@link #close} may block.
 */
public final class TaskGroup implements AutoCloseable {
  /** Creates a task, on its scheduler. If it throws, it is retried like a step. */
  @FunctionalInterface
  public interface Factory<T extends Task> {
    T create(TaskContext context) throws IOException;
  }

  private final TaskSettings settings;
  private final Ownership ownership;
  private final Map<String, TaskLoop<Task>> loops = new LinkedHashMap<>();

  /** Tasks that wait for the end of a stopped one with the same key. */
  private final Map<String, Factory<Task>> successors = new LinkedHashMap<>();

  private volatile boolean isStopped;

  /**
   * A group without a parent task, which the caller must close. No step starts once the ownership
   * is over. See also {@link TaskContext#subtasks}.
   */
  public TaskGroup(TaskSettings settings, Ownership ownership) {
    this.settings = settings;
    this.ownership = ownership;
  }

  /** Starts a task, unless one with this key exists or the group is over. */
  public synchronized void ensure(String key, Factory<Task> factory) {
    if (isOver()) {
      return;
    }
    TaskLoop<Task> existing = loops.get(key);
    if (existing == null) {
      TaskLoop<Task> loop =
          new TaskLoop<>(settings.forKey(key), ownership, factory, () -> ended(key));
      loops.put(key, loop);
      loop.start();
    } else if (existing.isOver()) {
      successors.putIfAbsent(key, factory);
    }
  }

  private synchronized void ended(String key) {
    loops.remove(key);
    Factory<Task> successor = successors.remove(key);
    if (successor != null) {
      ensure(key, successor);
    }
  }

  /** Whether a task with this key has been started and is neither done nor stopped. */
  public synchronized boolean contains(String key) {
    TaskLoop<Task> loop = loops.get(key);
    return !isOver() && loop != null && (!loop.isOver() || successors.containsKey(key));
  }

  /** Wakes the task with this key, if there is one; see {@link TaskContext#wake}. */
  public synchronized void wake(String key) {
    TaskLoop<Task> loop = loops.get(key);
    if (loop != null) {
      loop.wake();
    }
  }

  /** Stops the tasks whose keys match. */
  public synchronized void cancelIf(Predicate<String> isUnwanted) {
    successors.keySet().removeIf(isUnwanted);
    loops.forEach((key, loop) -> {
      if (isUnwanted.test(key)) {
        loop.stop();
      }
    });
  }

  /** Whether the group has been closed, its parent has stopped, or the ownership is over. */
  public boolean isOver() {
    return isStopped || ownership.isOver();
  }

  synchronized boolean isEnded() {
    return isStopped && loops.isEmpty();
  }

  synchronized void stop() {
    isStopped = true;
    cancelIf(_ -> true);
  }

  /**
   * Stops all tasks and ends them on this thread. Does not wait for running steps: such a task ends
   * on its own thread when the step returns.
   */
  @Override
  public void close() {
    List<TaskLoop<Task>> ending;
    synchronized (this) {
      stop();
      ending = List.copyOf(loops.values());
    }
    ending.forEach(TaskLoop::endIfOver);
  }
}
