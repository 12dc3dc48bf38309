package dev.partita.replication.ratis.transport;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ReplicaOrder;
import org.apache.ratis.server.impl.ReplicationProgress;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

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
    super(
        division,
        new DatedAppends(
            leader, (LeaderKnowledge) division.getStateMachine(), division.getRaftLog()),
        follower);
    long reached = ((LeaderKnowledge) division.getStateMachine()).reachedBy(follower.getId());
    // Each append repeats this index, and a follower whose log ends earlier fences itself.
    follower.updateCommitIndex(reached);
    if (follower.getNextIndex() == 0) {
      // The successor of a failed sender, which would ask a voter to install a snapshot.
      follower.updateNextIndex(reached + 1);
    }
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

  /** Without a stream, Ratis would not wait at all, although it has nothing to send. */
  @Override
  public long getWaitTimeMs() {
    return hasAppendEntries() ? super.getWaitTimeMs() : getHeartbeatWaitTimeMs();
  }

  /** Ratis ignores the term of a new member, which then rejects its requests for ever. */
  @Override
  public boolean onFollowerTerm(long followerTerm) {
    return ReplicationProgress.stepDownFor(this, followerTerm);
  }

  @Override
  public InstallSnapshotRequestProto newInstallSnapshotNotificationRequest(TermIndex first) {
    return ReplicaOrder.snapshotNotification(this, first);
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    resendIfUnconfirmed();
    return super.newAppendEntriesRequest(callId, heartbeat);
  }

  /**
   * If the reply to the last entry is lost, Ratis only sends heartbeats, whose replies confirm no
   * entry. Nothing follows an entry that is not committed, so the group would stall under its
   * leader.
   */
  private void resendIfUnconfirmed() {
    FollowerInfo follower = getFollower();
    long last = follower.getNextIndex() - 1;
    if (follower.getMatchIndex() < last
        && getHeartbeatWaitTimeMs() <= 0
        && !hasPendingDataRequests()
        && follower.getLastRpcResponseTime().elapsedTimeMs()
            < getServer().properties().maxRpcTimeoutMs()
        && last == getRaftLog().getNextIndex() - 1
        && getRaftLog().getTermIndex(last) != null) {
      follower.computeNextIndex(next -> Math.min(next, last));
    }
  }

  private boolean hasWork() {
    try {
      return getHeartbeatWaitTimeMs() <= 0 || (!hasPendingDataRequests() && hasAppendEntries());
    } catch (IllegalStateException _) {
      return true; // The log was closed; the thread must exit.
    }
  }
}
