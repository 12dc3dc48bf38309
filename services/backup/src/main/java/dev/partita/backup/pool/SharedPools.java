package dev.partita.backup.pool;

import dev.partita.base.Scheduler;
import dev.partita.base.ThreadsEnd;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Runs all pools of the same name on the same threads. Close it after those pools. */
public final class SharedPools implements Pools, AutoCloseable {
  private static final int CLOSE_SECONDS_MAX = 10;

  private final Map<String, ScheduledThreadPoolExecutor> byName = new ConcurrentHashMap<>();

  @Override
  public Pool open(String name, int threads) {
    Share share = new Share(byName.computeIfAbsent(name, _ -> newExecutor(name, threads)));
    return new Pool(share, share::close);
  }

  private static ScheduledThreadPoolExecutor newExecutor(String name, int threads) {
    ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(
            threads, Thread.ofPlatform().name(name + "-", 1).daemon().factory());
    executor.setRemoveOnCancelPolicy(true);
    return executor;
  }

  @Override
  public void close() {
    byName.values().forEach(ThreadsEnd::await);
  }

  private static final class Share implements Scheduler {
    private final ScheduledThreadPoolExecutor executor;

    /** Cancelled at close, because a delayed step keeps its database reachable. */
    private final Set<Future<?>> pending = new HashSet<>();

    /** Steps hold the read lock. */
    private final ReentrantReadWriteLock running = new ReentrantReadWriteLock();

    private volatile boolean isClosed;

    Share(ScheduledThreadPoolExecutor executor) {
      this.executor = executor;
    }

    @Override
    public void execute(Runnable step) {
      schedule(step, 0);
    }

    @Override
    public synchronized void schedule(Runnable step, long delayMillis) {
      if (!isClosed) {
        pending.removeIf(Future::isDone);
        pending.add(executor.schedule(() -> run(step), delayMillis, TimeUnit.MILLISECONDS));
      }
    }

    private void run(Runnable step) {
      running.readLock().lock();
      try {
        if (!isClosed) {
          step.run();
        }
      } finally {
        running.readLock().unlock();
      }
    }

    void close() {
      List<Future<?>> dropped;
      synchronized (this) {
        isClosed = true;
        dropped = List.copyOf(pending);
        pending.clear();
      }
      dropped.forEach(step -> step.cancel(/* mayInterruptIfRunning= */ false));
      try {
        if (running.writeLock().tryLock(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
          running.writeLock().unlock();
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
