package dev.partita.engine.group;

import dev.partita.base.Scheduler;
import dev.partita.engine.task.LeaderTask;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Runs callbacks as a {@link LeaderTask}: one at a time, and only while the group leads. A broken
 * invariant halts the node; after any other failure the flow starts anew.
 *
 * @deprecated The server uses {@link LeaderTask}. This adapter remains for other programs.
 */
@Deprecated
public final class SideFlow implements AutoCloseable {
  private final LeaderTask<ReplicationGroup> task;

  /** What a side flow does in one group. */
  @FunctionalInterface
  public interface Work {

    /**
     * The first step of a leadership. It must not block.
     *
     * @param steps runs all further steps of the flow
     */
    void begin(ReplicationGroup group, Steps steps);
  }

  /**
   * A flow that groups run while they lead.
   *
   * @param name names the flow in logs of failures, such as "the sweep of expired items"
   */
  public SideFlow(String name, Scheduler scheduler, Work work) {
    this.task =
        new LeaderTask<>(
            name,
            scheduler,
            (group, context) -> {
              Steps steps = new Steps(scheduler, context);
              steps.queue.add(() -> work.begin(group, steps));
              return steps::runNext;
            });
  }

  /** Presents a task as a side flow, for code that accepts only these. */
  public SideFlow(LeaderTask<ReplicationGroup> task) {
    this.task = task;
  }

  LeaderTask<ReplicationGroup> task() {
    return task;
  }

  /** Ends it in all groups, permanently. */
  @Override
  public void close() {
    task.close();
  }

  /** Runs the steps of the flow in one group, until the leadership is over. */
  @SuppressWarnings("ClassCanBeStatic") // released as an inner class
  public final class Steps implements Scheduler {
    private final Scheduler scheduler;
    private final TaskContext context;
    private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
    private volatile boolean hasFailed;

    private Steps(Scheduler scheduler, TaskContext context) {
      this.scheduler = scheduler;
      this.context = context;
    }

    /** Whether no step runs any more. For callbacks that may come late. */
    public boolean areOver() {
      return hasFailed || context.isOver();
    }

    @Override
    public void execute(Runnable step) {
      if (!areOver()) {
        queue.add(step);
        context.wake();
      }
    }

    @Override
    public void schedule(Runnable step, long delayMillis) {
      scheduler.schedule(() -> execute(step), delayMillis);
    }

    private long runNext() {
      Runnable step = queue.poll();
      if (step == null) {
        return Task.IDLE;
      }
      try {
        step.run();
      } catch (RuntimeException failure) {
        hasFailed = true;
        throw failure;
      }
      return 0;
    }
  }
}
