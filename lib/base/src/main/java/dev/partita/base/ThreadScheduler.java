package dev.partita.base;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs steps on a few platform threads. Steps submitted after {@link #close()} are dropped. */
public final class ThreadScheduler implements Scheduler, AutoCloseable {
  private final ScheduledThreadPoolExecutor threads;

  /** Threads are started when the first steps need them. */
  public ThreadScheduler(String name, int threadCount) {
    threads =
        new ScheduledThreadPoolExecutor(
            threadCount, Thread.ofPlatform().name(name + "-", 1).daemon(true).factory());
    threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    threads.setRemoveOnCancelPolicy(true);
  }

  @Override
  public void execute(Runnable step) {
    try {
      threads.execute(step);
    } catch (RejectedExecutionException closed) {
      // The node is stopping. The next start takes up the work of this step.
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // steps report their failures themselves
  public void schedule(Runnable step, long delayMillis) {
    try {
      threads.schedule(step, delayMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The node is stopping, as above.
    }
  }

  /** Waits until the running steps have finished. */
  @Override
  public void close() {
    ThreadsEnd.await(threads);
  }
}
