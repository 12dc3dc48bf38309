package dev.partita.replication.ratis.transport;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ReplicationProgress;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes a follower's sender thread only if it has something to send. Ratis also wakes it for every
 * reply and every commit.
 *
 * <p>While a follower has not acknowledged an append, new entries wait for that reply or for the
 * next heartbeat. A slower follower thus receives several entries per message and fsync.
 */
sealed class OnDemandAppender extends GrpcLogAppender permits DirectAppender {
  private final StickySignal signal = new StickySignal();

  OnDemandAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    super(division, leader, follower);
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  @Override
  public void notifyLogAppender() {
    if (hasWork()) {
      signal.signal();
    }
    ReplicationProgress.wakeUpdater(getServer());
  }

  /** Ratis ignores the term of a new member, which then rejects its requests for ever. */
  @Override
  public boolean onFollowerTerm(long followerTerm) {
    return ReplicationProgress.stepDownFor(this, followerTerm);
  }

  private boolean hasWork() {
    try {
      return getHeartbeatWaitTimeMs() <= 0 || (!hasPendingDataRequests() && hasAppendEntries());
    } catch (IllegalStateException _) {
      return true; // The log was closed; the thread must exit.
    }
  }
}
