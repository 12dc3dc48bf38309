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

  private record Successor(Ownership ownership, Factory<Task> factory) {}

  private final TaskSettings settings;
  private final Ownership ownership;
  private final Map<String, TaskLoop<Task>> loops = new LinkedHashMap<>();

  /** Tasks that wait for the end of a stopped one with the same key. */
  private final Map<String, Successor> successors = new LinkedHashMap<>();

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
  public void ensure(String key, Factory<Task> factory) {
    ensure(key, ownership, factory);
  }

  /** The same for a task with a narrower ownership; see {@link #cancelDeposed}. */
  public synchronized void ensure(String key, Ownership own, Factory<Task> factory) {
    if (isOver() || own.isOver()) {
      return;
    }
    TaskLoop<Task> existing = loops.get(key);
    if (existing == null) {
      TaskLoop<Task> loop = new TaskLoop<>(settings.forKey(key), own, factory, () -> ended(key));
      loops.put(key, loop);
      loop.start();
    } else if (existing.isOver()) {
      existing.stop();
      successors.put(key, new Successor(own, factory));
    }
  }

  private synchronized void ended(String key) {
    loops.remove(key);
    Successor successor = successors.remove(key);
    if (successor != null) {
      ensure(key, successor.ownership, successor.factory);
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

  /** Stops the tasks whose ownership is over, without waiting for their next step. */
  public synchronized void cancelDeposed() {
    loops.values().stream().filter(TaskLoop::isOver).toList().forEach(TaskLoop::stop);
  }

  /** How many tasks have not ended. */
  public synchronized int size() {
    return loops.size();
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
