package dev.partita.engine.transaction;

import dev.partita.base.Clock;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.task.LeaderTask;

/** Makes the leader of each group finish transactions whose coordinator is gone. */
public final class TransactionRecovery implements AutoCloseable {
  private final TransactionGroups groups;
  private final LeaderTask<ReplicationGroup> recovery;

  /** Does nothing before {@link #start}. */
  public TransactionRecovery(TransactionCoordinator coordinator, Clock clock) {
    this.groups = coordinator.groups();
    this.recovery =
        new LeaderTask<>(
            "transaction recovery",
            coordinator.scheduler(),
            (group, context) -> new GroupRecovery(coordinator, group, clock, context));
  }

  /** Finishes what the last run of the node left, then continues in rounds. */
  public void start() {
    groups.attach(recovery);
  }

  /** Ends the recovery in all groups. */
  @Override
  public void close() {
    recovery.close();
  }
}
