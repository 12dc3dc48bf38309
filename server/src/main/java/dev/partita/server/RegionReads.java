package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.base.ThreadsEnd;
import dev.partita.base.thread.BulkThread;
import dev.partita.engine.fairness.ReadThreads;
import dev.partita.engine.router.ReadFlow;
import dev.partita.engine.router.ReadPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The read pool of a region. Threads start when needed and end after a minute without work. */
final class RegionReads implements ReadPool, AutoCloseable {
  private static final int WAITING_MAX = 20_000;
  private static final int THREADS_MIN = 2;

  private final ThreadPoolExecutor threads;
  private final ReadThreads<ReadFlow> reads;

  /** The pool of one of {@code regionCount} regions, or of all accounts. */
  RegionReads(NodeConfiguration configuration, int regionCount, Clock clock) {
    int all = configuration.readThreads();
    int count = Math.max(Math.min(all, THREADS_MIN), all / regionCount);
    threads =
        new ThreadPoolExecutor(
            count,
            count,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            BulkThread.factory("read"));
    threads.allowCoreThreadTimeOut(true);
    reads =
        new ReadThreads<>(
            threads,
            count,
            Runtime.getRuntime().availableProcessors(),
            WAITING_MAX / regionCount,
            clock,
            ReadFlow::tableId,
            flow -> flow.kind() == ReadFlow.Kind.SCAN,
            // A client that polls DescribeTable must not slow the backfill for which it waits.
            flow -> flow.kind() != ReadFlow.Kind.SCAN && flow.kind() != ReadFlow.Kind.FIGURES);
  }

  @Override
  public boolean tryExecute(ReadFlow flow, Runnable read) {
    return reads.tryExecute(flow, read);
  }

  @Override
  public void itemRequested() {
    reads.shortRequested();
  }

  int shortRequestsPerSecond() {
    return reads.shortRequestsPerSecond();
  }

  long refusals() {
    return reads.refusals();
  }

  @Override
  public void close() {
    ThreadsEnd.await(threads);
  }
}
