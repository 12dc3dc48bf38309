package dev.partita.engine.group;

import dev.partita.base.InvariantBrokenException;
import dev.partita.base.Scheduler;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.storage.StoreClosedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background work of a group's leader, such as carrying changes to indexes or deleting expired
 * items. Every leadership starts it anew, and it continues from what is stored; after the end of
 * the leadership none of its steps runs.
 *
 * <p>All steps are guarded here: a broken invariant halts the node, as continuing could spread the
 * damage; after any other failure the flow starts anew, as under a new leader.
 */
public final class SideFlow implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(SideFlow.class);
  private static final long BEGIN_AGAIN_MILLIS = 1_000;

  private final String name;
  private final Scheduler scheduler;
  private final Work work;
  private volatile boolean closed;

  /** What a side flow does in one group. */
  @FunctionalInterface
  public interface Work {

    /**
     * Begins with a leadership, on the thread that made the leader: it must not block.
     *
     * @param steps runs all steps of the flow
     */
    void begin(ReplicationGroup group, Steps steps);
  }

  /**
   * A flow that groups {@linkplain ReplicationGroup#attach begin} while they lead.
   *
   * @param name names the flow in logs of failures, such as "the sweep of expired items"
   */
  public SideFlow(String name, Scheduler scheduler, Work work) {
    this.name = name;
    this.scheduler = scheduler;
    this.work = work;
  }

  void begin(ReplicationGroup group, Leadership leadership, FatalErrorHandler fatalErrorHandler) {
    Steps steps = new Steps(group, leadership, fatalErrorHandler);
    steps.run(() -> work.begin(group, steps));
  }

  /** Ends it in all groups, permanently. */
  @Override
  public void close() {
    closed = true;
  }

  /** Runs the steps of the flow in one group, until the leadership is over. */
  public final class Steps implements Scheduler {
    private final ReplicationGroup group;
    private final Leadership leadership;
    private final FatalErrorHandler fatalErrorHandler;
    private volatile boolean failed;

    private Steps(
        ReplicationGroup group, Leadership leadership, FatalErrorHandler fatalErrorHandler) {
      this.group = group;
      this.leadership = leadership;
      this.fatalErrorHandler = fatalErrorHandler;
    }

    /** Whether no step runs any more. For callbacks that may come late. */
    public boolean areOver() {
      return failed || closed || leadership.isOver();
    }

    @Override
    public void execute(Runnable step) {
      scheduler.execute(() -> run(step));
    }

    @Override
    public void schedule(Runnable step, long delayMillis) {
      scheduler.schedule(() -> run(step), delayMillis);
    }

    private void run(Runnable step) {
      if (areOver()) {
        return;
      }
      try {
        step.run();
      } catch (StoreClosedException replaced) {
        // Perhaps the store of another group, which has a new one. Or the node stops.
        failed = true;
        scheduler.schedule(this::beginAnew, BEGIN_AGAIN_MILLIS);
      } catch (InvariantBrokenException broken) {
        if (!areOver()) {
          fatalErrorHandler.fatal(name + " failed", broken);
        }
      } catch (RuntimeException defect) {
        LOGGER.error("{} failed and will be restarted", name, defect);
        failed = true;
        scheduler.schedule(this::beginAnew, BEGIN_AGAIN_MILLIS);
      }
    }

    private void beginAnew() {
      if (!closed && !leadership.isOver()) {
        begin(group, leadership, fatalErrorHandler);
      }
    }
  }
}
