package dev.partita.engine.simulation;

import dev.partita.base.Scheduler;
import dev.partita.replication.AppendCallback;
import dev.partita.replication.AppendOutcome;
import dev.partita.replication.LeadershipListener;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ReplicationLog;
import dev.partita.storage.WriteSet;
import java.util.ArrayDeque;
import java.util.Queue;

/** The log of a replica that never leads and hears of all that others log. */
final class FollowingLog implements ReplicationLog {
  private final SimulatedDisk disk;
  private final Scheduler scheduler;
  private final Dice dice;
  private final Queue<WriteSet> unheard = new ArrayDeque<>();
  private int lagMillisMax;

  FollowingLog(SimulatedDisk disk, Scheduler scheduler, Dice dice) {
    this.disk = disk;
    this.scheduler = scheduler;
    this.dice = dice;
  }

  /** From now on it hears of entries up to this much later, in their order. */
  void setLagMillisMax(int millis) {
    lagMillisMax = millis;
  }

  boolean isUpToDate() {
    return unheard.isEmpty();
  }

  @Override
  public void start(LeadershipListener listener) {
    disk.whenApplied(writeSet -> {
      if (lagMillisMax == 0 && unheard.isEmpty()) {
        listener.applied(writeSet);
      } else {
        unheard.add(writeSet);
        scheduler.schedule(() -> listener.applied(unheard.remove()), dice.between(0, lagMillisMax));
      }
    });
  }

  @Override
  public boolean holdsLease() {
    return false;
  }

  @Override
  public LogPosition position() {
    return disk.position();
  }

  @Override
  public void append(LogEntry entry, AppendCallback callback) {
    callback.appended(new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER));
  }

  @Override
  public int entryBytesMax() {
    return 1 << 20;
  }

  @Override
  public void close() {}
}
