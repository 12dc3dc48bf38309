package dev.partita.backup.job;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs repeating tasks on a bounded pool. A task that fails is retried with backoff. */
public final class Workers implements AutoCloseable {
  /** Returned by the last step of a task. */
  public static final long DONE = -1;

  private static final Logger LOGGER = LoggerFactory.getLogger(Workers.class);
  private static final long BACKOFF_MILLIS_MIN = 100;
  private static final long BACKOFF_MILLIS_MAX = 4_000;
  private static final long CLOSE_SECONDS = 5;

  /** Splits and elections cause a few failures; later ones are logged about once a minute. */
  private static final int FIRST_LOGGED_FAILURE = 4;

  private static final int FAILURES_PER_LOG_LINE = 15;

  /** One step of a task; returns the milliseconds until the next, or {@link #DONE}. */
  public interface Step {
    long run() throws IOException;
  }

  private final String name;
  private final ScheduledThreadPoolExecutor pool;
  private final Map<String, Task> tasks = new HashMap<>();

  /** A pool whose name appears in thread names and log lines. */
  public Workers(String name, int threads) {
    this.name = name;
    pool =
        new ScheduledThreadPoolExecutor(
            threads,
            Thread.ofPlatform().daemon().name(name + "-", 0).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    pool.setRemoveOnCancelPolicy(true);
  }

  /** Starts a task unless one with this key exists. */
  public synchronized void ensure(String key, Supplier<Step> step) {
    if (!tasks.containsKey(key)) {
      Task task = new Task(key, step.get());
      tasks.put(key, task);
      task.schedule(0);
    }
  }

  /** Runs the next step of a task without its delay, unless the task is backing off. */
  public synchronized void wake(String key) {
    Task task = tasks.get(key);
    if (task != null && task.failures == 0 && !task.woken) {
      task.woken = true;
      if (task.next != null) {
        task.next.cancel(false);
        task.schedule(0);
      }
    }
  }

  public boolean isClosed() {
    return pool.isShutdown();
  }

  private final class Task {
    final String key;
    final Step step;

    /** Null while a step runs. */
    @Nullable ScheduledFuture<?> next;

    long turn;
    boolean woken;
    int failures;

    Task(String key, Step step) {
      this.key = key;
      this.step = step;
    }

    void schedule(long delayMillis) {
      long scheduled = ++turn;
      next = pool.schedule(() -> run(scheduled), delayMillis, TimeUnit.MILLISECONDS);
    }

    void run(long scheduled) {
      synchronized (Workers.this) {
        if (scheduled != turn) {
          return;
        }
        next = null;
        woken = false;
      }
      try {
        succeeded(step.run());
      } catch (IOException | RuntimeException | Error failure) {
        failed(failure);
      }
    }

    void succeeded(long delayMillis) {
      synchronized (Workers.this) {
        if (failures >= FIRST_LOGGED_FAILURE) {
          LOGGER.info("Task {} {} has recovered", name, key);
        }
        failures = 0;
        if (delayMillis == DONE && !woken) {
          tasks.remove(key);
        } else {
          schedule(woken ? 0 : delayMillis);
        }
      }
    }

    void failed(Throwable failure) {
      synchronized (Workers.this) {
        long delay = Math.min(BACKOFF_MILLIS_MAX, BACKOFF_MILLIS_MIN << Math.min(failures++, 10));
        if (!isClosed() && failures % FAILURES_PER_LOG_LINE == FIRST_LOGGED_FAILURE) {
          LOGGER
              .atWarn()
              .setCause(failure instanceof IOException ? null : failure)
              .log(
                  "Task {} {} failed; retrying in {} ms: {}", name, key, delay, failure.toString());
        }
        schedule(delay);
      }
    }
  }

  /** Interrupts the running steps and waits briefly for them. */
  @Override
  public void close() {
    pool.shutdownNow();
    try {
      if (!pool.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        LOGGER.warn("A {} task did not stop within {} s", name, CLOSE_SECONDS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
