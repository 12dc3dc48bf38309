package dev.partita.engine.controlplane;

import dev.partita.base.Scheduler;
import dev.partita.engine.metadata.CatalogWriter;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Defects;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of a table one after another, while those of other tables continue. A task
 * consists of steps on the scheduler and holds no thread while it waits for an answer.
 */
final class TableTurns {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableTurns.class);

  private final TableCatalog catalog;
  private final Scheduler scheduler;
  private final ReentrantLock lock = new ReentrantLock();

  /** The tasks that wait for their turn, of each table of which one runs. */
  private final Map<String, ArrayDeque<Task>> waiting = new HashMap<>();

  private volatile boolean closed;

  /** Something to do for a table. */
  interface Task {
    /** Begins; {@link Turn#end} must follow sooner or later. */
    void run(Turn turn);

    /** Called when a step threw {@code defect}, which has ended the turn. */
    default void broken(RuntimeException defect) {
      LOGGER.error("failed to change table status", defect);
      Defects.haltIfFatal("a change of table status", defect);
    }
  }

  TableTurns(TableCatalog catalog, Scheduler scheduler) {
    this.catalog = catalog;
    this.scheduler = scheduler;
  }

  /** Runs a task after earlier ones of the same table. Returns false after {@link #close}. */
  boolean add(String tableName, Task task) {
    lock.lock();
    try {
      if (closed) {
        return false;
      }
      ArrayDeque<Task> others = waiting.get(tableName);
      if (others != null) {
        others.add(task);
        return true;
      }
      waiting.put(tableName, new ArrayDeque<>());
    } finally {
      lock.unlock();
    }
    start(tableName, task);
    return true;
  }

  private void start(String tableName, Task task) {
    Turn turn = new Turn(tableName, task);
    turn.then(() -> task.run(turn));
  }

  private void ended(String tableName) {
    Task next;
    lock.lock();
    try {
      next = waiting.getOrDefault(tableName, new ArrayDeque<>()).poll();
      if (next == null) {
        waiting.remove(tableName);
        return;
      }
    } finally {
      lock.unlock();
    }
    start(tableName, next);
  }

  /** Starts no more steps. */
  void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
  }

  /** The time in which one task alone changes a table. */
  final class Turn {
    private final String tableName;
    private final Task task;
    private final AtomicBoolean ended = new AtomicBoolean();

    /** Used by steps only. */
    private CatalogWriter writer = new CatalogWriter(catalog);

    private Turn(String tableName, Task task) {
      this.tableName = tableName;
      this.task = task;
    }

    /**
     * The table as it is now, whatever its status; null if there is none. From now on {@link
     * #writer} stores changes to this state.
     */
    @Nullable TableDescriptor look() {
      catalog.resume();
      writer = new CatalogWriter(catalog);
      return catalog.find(tableName);
    }

    /** Changes the table as it was when the turn {@linkplain #look looked} last. */
    CatalogWriter writer() {
      return writer;
    }

    /** Continues with {@code step} on the scheduler. Any thread. */
    void then(Runnable step) {
      scheduler.execute(() -> run(step));
    }

    private void run(Runnable step) {
      if (closed) {
        return;
      }
      try {
        step.run();
      } catch (RuntimeException defect) {
        end();
        task.broken(defect);
      }
    }

    /** Lets the next task of the table begin. Once is enough. */
    void end() {
      if (ended.compareAndSet(false, true)) {
        ended(tableName);
      }
    }
  }
}
