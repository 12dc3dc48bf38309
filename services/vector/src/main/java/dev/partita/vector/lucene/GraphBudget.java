package dev.partita.vector.lucene;

import dev.partita.base.thread.BulkThread;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What all graphs of a region may use together.
 *
 * @param bufferBytes heap for rows that are not yet written to a segment
 * @param mergeRows rows in running merges, whose graphs are on the heap
 * @param mergePermits the part of {@code mergeRows} that is free
 * @param threads help to insert rows, so that at most {@code threadCount} threads do that
 * @param spareBytes the disk space that merges may use
 * @param pause called regularly by threads that build graphs
 */
public record GraphBudget(
    long bufferBytes,
    int mergeRows,
    Semaphore mergePermits,
    Executor threads,
    int threadCount,
    LongSupplier spareBytes,
    Runnable pause) {
  /** The heap of one node of a graph. */
  private static final int NODE_BYTES = 400;

  private static final int THREADS_MAX = 4;

  /** A budget that gives merges {@code mergeBytes} of heap. */
  public static GraphBudget of(
      long bufferBytes, long mergeBytes, int processors, LongSupplier spareBytes, Runnable pause) {
    int rows = Math.clamp(mergeBytes / NODE_BYTES, 1_000, Integer.MAX_VALUE);
    int count = Math.min(processors, THREADS_MAX);
    // Threads start when needed and end when idle, so nothing has to close them.
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            count,
            count,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            BulkThread.factory("vector-insert"));
    threads.allowCoreThreadTimeOut(true);
    return new GraphBudget(
        bufferBytes, rows, new Semaphore(rows), threads, count, spareBytes, pause);
  }

  /** The most rows of a merged segment. Small merges can run beside such a merge. */
  int segmentRows() {
    return mergeRows / 4 * 3;
  }
}
