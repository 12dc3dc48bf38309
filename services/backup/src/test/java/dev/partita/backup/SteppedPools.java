package dev.partita.backup;

import dev.partita.backup.pool.Pools;
import dev.partita.base.Scheduler;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/** Runs the steps of all pools on the test's thread, by a time that the test advances. */
public final class SteppedPools implements Pools, Scheduler {
  private record Due(long millis, long number, Runnable step) {}

  private final Queue<Due> queue =
      new PriorityQueue<>(Comparator.comparingLong(Due::millis).thenComparingLong(Due::number));
  private long nowMillis;
  private long scheduled;

  @Override
  public Pool open(String name, int threads) {
    return new Pool(this, () -> {});
  }

  @Override
  public void execute(Runnable step) {
    schedule(step, 0);
  }

  @Override
  public synchronized void schedule(Runnable step, long delayMillis) {
    queue.add(new Due(nowMillis + delayMillis, scheduled++, step));
  }

  public synchronized long scheduledSteps() {
    return scheduled;
  }

  /** Lets time pass, and runs the steps that are due. */
  public void advance(long millis) {
    synchronized (this) {
      nowMillis += millis;
    }
    for (Due due = takeDue(); due != null; due = takeDue()) {
      due.step.run();
    }
  }

  private synchronized Due takeDue() {
    return queue.isEmpty() || queue.peek().millis > nowMillis ? null : queue.remove();
  }
}
