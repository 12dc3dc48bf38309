package dev.partita.base;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs steps on a few platform threads. Steps submitted after {@link #close()} are dropped. */
public final class ThreadScheduler implements Scheduler, AutoCloseable {
  private final ScheduledThreadPoolExecutor threads;
  private final Consumer<Throwable> onFailure;

  /** As below; what a step throws goes to its thread's handler of uncaught exceptions. */
  public ThreadScheduler(String name, int threadCount) {
    this(name, threadCount, ThreadScheduler::reportUncaught);
  }

  /**
   * Threads are started when the first steps need them.
   *
   * @param onFailure receives what a step throws, on the step's thread. Later steps still run
   */
  public ThreadScheduler(String name, int threadCount, Consumer<Throwable> onFailure) {
    this.onFailure = onFailure;
    threads =
        new ScheduledThreadPoolExecutor(
            threadCount, Thread.ofPlatform().name(name + "-", 1).daemon(true).factory());
    threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    threads.setRemoveOnCancelPolicy(true);
  }

  @Override
  public void execute(Runnable step) {
    try {
      threads.execute(() -> run(step));
    } catch (RejectedExecutionException closed) {
      // The node is stopping. The next start takes up the work of this step.
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // run reports the failures
  public void schedule(Runnable step, long delayMillis) {
    try {
      threads.schedule(() -> run(step), delayMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The node is stopping, as above.
    }
  }

  /** The executor would keep a failure in a future that nobody reads. */
  private void run(Runnable step) {
    try {
      step.run();
    } catch (Throwable failure) {
      onFailure.accept(failure);
    }
  }

  private static void reportUncaught(Throwable failure) {
    Thread thread = Thread.currentThread();
    thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
  }

  /** Waits until the running steps have finished. */
  @Override
  public void close() {
    ThreadsEnd.await(threads);
  }
}
