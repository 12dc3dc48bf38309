package dev.partita.backup.pool;

import dev.partita.base.Scheduler;
import dev.partita.base.ThreadScheduler;
import dev.partita.base.ThreadsEnd;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Runs steps on as many platform threads as they occupy, up to a limit. Unused threads end. */
final class ElasticScheduler implements Scheduler, AutoCloseable {
  private final ThreadScheduler timer;
  private final ExecutorService threads;
  private final int runningMax;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int running;
  private boolean isClosed;

  ElasticScheduler(String name, int runningMax) {
    this.timer = new ThreadScheduler(name + "-timer", 1);
    this.threads =
        Executors.newCachedThreadPool(Thread.ofPlatform().name(name + "-", 1).daemon().factory());
    this.runningMax = runningMax;
  }

  @Override
  public synchronized void execute(Runnable step) {
    if (!isClosed) {
      waiting.add(step);
      if (running < runningMax) {
        threads.execute(this::drain);
        running++;
      }
    }
  }

  @Override
  public void schedule(Runnable step, long delayMillis) {
    timer.schedule(() -> execute(step), delayMillis);
  }

  private void drain() {
    for (Runnable step = next(); step != null; step = next()) {
      try {
        step.run();
      } catch (Throwable failure) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
      }
      var _ = Thread.interrupted();
    }
  }

  private synchronized @Nullable Runnable next() {
    Runnable step = waiting.poll();
    if (step == null) {
      running--;
    }
    return step;
  }

  /** Drops the waiting steps, and waits briefly for the running ones. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      waiting.clear();
    }
    timer.close();
    ThreadsEnd.await(threads);
  }
}
