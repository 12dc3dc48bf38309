package dev.partita.engine.group;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Where a group counts the items of a partition that is being split. Thread-safe. */
final class CountingThreads {
  private volatile Executor threads;

  /** Until {@link #use}, counts run on {@code writer} between its steps, as a simulation needs. */
  CountingThreads(Executor writer) {
    this.threads = writer;
  }

  void use(Executor next) {
    threads = next;
  }

  /** Starts a count, or returns false if no thread is free. */
  boolean tryStart(Runnable count) {
    try {
      threads.execute(count);
      return true;
    } catch (RejectedExecutionException allBusy) {
      return false;
    }
  }
}
