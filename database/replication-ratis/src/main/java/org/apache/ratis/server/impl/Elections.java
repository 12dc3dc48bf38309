package org.apache.ratis.server.impl;

import java.io.IOException;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.LeaderElection.ConfAndTerm;
import org.apache.ratis.server.impl.LeaderElection.Phase;
import org.apache.ratis.server.impl.LeaderElection.ResultAndTerm;
import org.apache.ratis.server.impl.LeaderElection.ServerInterface;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Runs Ratis's elections under the rule of {@link ReplicaOrder}. Callers hold the monitor.
 *
 * <p>Ratis's election thread locks an adapter of its own instead of the division. It would raise
 * the term of a replica that has become a follower, and take office in a later term with the votes
 * of an earlier one. So Ratis starts no election, and those started here get an adapter that makes
 * each change under the monitor, and only while its candidacy and term are current.
 */
final class Elections {
  private final RaftServerImpl server;
  private final ReplicaOrder.VoteCheck votes;
  private volatile @Nullable Campaign current;

  Elections(RaftServerImpl server, ReplicaOrder.VoteCheck votes) {
    this.votes = votes;
    this.server = server;
    server.getRole().setLeaderElectionPause(true);
  }

  /** Whether a candidate needs a new election. One that failed, as on a full disk, is retried. */
  boolean isDue() {
    Campaign campaign = current;
    if (campaign == null || !campaign.isCandidate()) {
      return true;
    }
    Timestamp ended = campaign.ended;
    return ended != null && ended.elapsedTimeMs() > server.getMaxTimeoutMs();
  }

  void cancel() {
    current = null;
  }

  void start(boolean skipsPreVote) {
    Campaign campaign = new Campaign();
    current = campaign;
    campaign.start(skipsPreVote);
  }

  /**
   * Adopts the configuration that a new leader is about to log: the new half of a joint one. From
   * the joint one, Ratis would create two senders for a node that changes between voter and
   * learner, fail, and remain a leader that does nothing.
   */
  private void adoptFirstConfiguration() {
    RaftConfigurationImpl present = server.getRaftConf();
    if (present.isTransitional()) {
      server
          .getState()
          .setRaftConf(
              RaftConfigurationImpl.newBuilder()
                  .setConf(present.getConf())
                  .setLogEntryIndex(server.getRaftLog().getNextIndex())
                  .build());
    }
  }

  private final class Campaign implements ServerInterface {
    private final ServerInterface ratis = ServerInterface.get(server);
    private volatile long term = ratis.getCurrentTerm();
    private volatile @Nullable Timestamp ended;
    private @Nullable LeaderElection election;

    void start(boolean skipsPreVote) {
      try {
        LeaderElection created = LeaderElection.newInstance(this, skipsPreVote);
        election = created;
        created.start();
      } catch (RuntimeException failed) {
        ended = Timestamp.currentTime();
        if (isAlive()) {
          throw failed;
        }
      }
    }

    @Override
    public boolean isCandidate() {
      return equals(current) && ratis.isCandidate() && ratis.getCurrentTerm() == term && isAlive();
    }

    @Override
    public ConfAndTerm initElection(Phase phase) throws IOException {
      synchronized (server) {
        if (!isCandidate()) {
          if (election != null) {
            var _ = election.shutdown(); // Ratis then takes the exception for a normal end.
          }
          throw new IOException("the candidacy has ended");
        }
        try {
          return ratis.initElection(phase);
        } finally {
          term = ratis.getCurrentTerm();
        }
      }
    }

    @Override
    public void changeToLeader() {
      synchronized (server) {
        if (isCandidate()) {
          adoptFirstConfiguration();
          ratis.changeToLeader();
        }
      }
    }

    @Override
    public void rejected(long newTerm, ResultAndTerm result) throws IOException {
      synchronized (server) {
        if (isCandidate()) {
          ratis.rejected(newTerm, result);
        }
      }
    }

    @Override
    public void onNewLeaderElectionCompletion() {
      synchronized (server) {
        if (isCandidate()) {
          ended = Timestamp.currentTime();
        } else if (equals(current)) {
          cancel(); // A later candidacy in this term must not wait as if this one had failed.
        }
      }
      ratis.onNewLeaderElectionCompletion();
    }

    @Override
    public RaftGroupMemberId getMemberId() {
      return ratis.getMemberId();
    }

    @Override
    public boolean isAlive() {
      return ratis.isAlive();
    }

    @Override
    public long getCurrentTerm() {
      return ratis.getCurrentTerm();
    }

    @Override
    public long getLastCommittedIndex() {
      return ratis.getLastCommittedIndex();
    }

    @Override
    public TermIndex getLastEntry() {
      return ratis.getLastEntry();
    }

    @Override
    public boolean isPreVoteEnabled() {
      return ratis.isPreVoteEnabled();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
      return votes.request(
          RaftPeerId.valueOf(request.getServerRequest().getReplyId()),
          () -> ratis.requestVote(request));
    }

    @Override
    public void shutdown() {
      ratis.shutdown();
    }

    @Override
    public Timekeeper getLeaderElectionTimer() {
      return ratis.getLeaderElectionTimer();
    }

    @Override
    public TimeDuration getRandomElectionTimeout() {
      return ratis.getRandomElectionTimeout();
    }

    @Override
    public ThreadGroup getThreadGroup() {
      return ratis.getThreadGroup();
    }
  }
}
