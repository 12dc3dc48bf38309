package dev.partita.vector.lucene;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.MergePolicy;

/** Runs the merges of one graph when the budget has room for them. */
final class BudgetedMerges extends ConcurrentMergeScheduler {
  private static final int THREADS = 2;
  private static final long POLL_MILLIS = 50;

  private final GraphBudget budget;

  BudgetedMerges(GraphBudget budget) {
    this.budget = budget;
    setMaxMergesAndThreads(THREADS, THREADS);
  }

  /** Never blocks the caller, which serves all graphs. A merge that ends starts those that wait. */
  @Override
  protected synchronized boolean maybeStall(MergeSource source) {
    return mergeThreadCount() < THREADS;
  }

  @Override
  protected void doMerge(MergeSource source, MergePolicy.OneMerge merge) throws IOException {
    int rows = Math.min(merge.totalNumDocs(), budget.mergeRows());
    boolean isAdmitted = false;
    try {
      while (!isAdmitted && !merge.isAborted()) {
        isAdmitted = budget.mergePermits().tryAcquire(rows, POLL_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException interrupted) {
      merge.setAborted();
      Thread.currentThread().interrupt();
    }
    try {
      super.doMerge(source, merge); // The writer waits for aborted merges too.
    } finally {
      if (isAdmitted) {
        budget.mergePermits().release(rows);
      }
    }
  }

  /** The writer keeps the failure, and its next use throws it. */
  @Override
  protected void handleMergeException(Throwable failure) {}
}
