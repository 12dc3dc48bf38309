package dev.partita.engine.task;

import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;
import dev.partita.replication.FatalErrorHandler;
import java.io.IOException;

/**
 * Background work that runs on the leader of every data group. Each leadership creates a new task,
 * which continues from the stored state. So does a retry after a failure. Thread-safe.
 *
 * @param <G> the replica of a group
 */
public final class LeaderTask<G> implements AutoCloseable {
  private static final Backoff RESTART_BACKOFF = new Backoff(1_000, 1_000);

  /** Creates the task of one group and leadership, on its scheduler. */
  @FunctionalInterface
  public interface Factory<G> {
    Task create(G group, TaskContext context) throws IOException;
  }

  private final String name;
  private final Scheduler scheduler;
  private final Factory<G> factory;
  private volatile boolean isClosed;

  /** Nothing runs until it is attached to groups. {@code name} identifies it in the log. */
  public LeaderTask(String name, Scheduler scheduler, Factory<G> factory) {
    this.name = name;
    this.scheduler = scheduler;
    this.factory = factory;
  }

  /** Runs the task of one group whenever {@code owner} has an ownership. */
  public void start(G group, int groupId, Owner<?> owner, FatalErrorHandler fatalErrorHandler) {
    TaskSettings settings =
        TaskSettings.of(name + " of group " + groupId, scheduler)
            .withBackoff(RESTART_BACKOFF)
            .restarting()
            .withFatalErrorHandler(fatalErrorHandler);
    new TaskRunner<>(settings, owner, (_, context) -> factory.create(group, context)).start();
  }

  /** Whether it has been closed. Its owners must then report their ownerships as over. */
  public boolean isClosed() {
    return isClosed;
  }

  /** Stops it in all groups, permanently. Does not wait for running steps. */
  @Override
  public void close() {
    isClosed = true;
  }
}
