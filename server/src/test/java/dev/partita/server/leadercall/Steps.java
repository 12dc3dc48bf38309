package dev.partita.server.leadercall;

import dev.partita.base.Scheduler;
import java.util.Comparator;
import java.util.PriorityQueue;

/** Runs steps on the thread of the test, in the order in which they are due. */
public final class Steps implements Scheduler {
  private final PriorityQueue<Step> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Step::dueMillis));
  private long nowMillis;

  private record Step(long dueMillis, Runnable work) {}

  @Override
  public void execute(Runnable step) {
    schedule(step, 0);
  }

  @Override
  public void schedule(Runnable step, long delayMillis) {
    waiting.add(new Step(nowMillis + delayMillis, step));
  }

  /** Runs steps until none is left. */
  public void runAll() {
    while (!waiting.isEmpty()) {
      Step step = waiting.remove();
      nowMillis = step.dueMillis();
      step.work().run();
    }
  }
}
