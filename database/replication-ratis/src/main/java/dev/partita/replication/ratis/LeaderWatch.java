package dev.partita.replication.ratis;

import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.ReplicationProgress;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;

/** Periodic work of a leader: tracks its contact with a quorum, and hands over if it is slow. */
final class LeaderWatch {
  private final NodeParts node;
  private final RatisLog log;
  private final Freshness freshness;
  private final SlowMembers slow = new SlowMembers();

  LeaderWatch(NodeParts node, RatisLog log, Freshness freshness) {
    this.node = node;
    this.log = log;
    this.freshness = freshness;
  }

  boolean isSlow(Member member) {
    return slow.isSlow(member.raftId());
  }

  void tick(RaftMember member, long nowNanos, boolean isCareDue) {
    if (!log.leads()) {
      freshness.follows(nowNanos);
      slow.reset();
      return;
    }
    long ageMillis = member.quorumContactAgeMillis();
    if (ageMillis >= 0) {
      freshness.leads(nowNanos - ageMillis * 1_000_000);
    }
    long lastIndex = member.lastEntry().getIndex();
    Map<RaftPeerId, Long> durable = new HashMap<>();
    durable.put(member.division.getId(), member.durableIndex());
    for (LogAppender appender : ReplicationProgress.appenders(member.division)) {
      FollowerInfo follower = appender.getFollower();
      if (member.division.getRaftConf().getPeer(follower.getId()) != null) {
        durable.put(follower.getId(), follower.getMatchIndex());
      }
      // After a snapshot, Ratis learns a follower's position only from the reply to a new entry.
      if (isCareDue
          && follower.getCommitIndex() == lastIndex
          && follower.getMatchIndex() < lastIndex) {
        var _ = log.leadership().barrier();
      }
    }
    slow.sample(durable, lastIndex);
    if (slow.isSlow(node.self().raftId())) {
      slow.reset();
      Thread.startVirtualThread(
          () -> log.newHandOver().toFitVoter("its disk is much slower than its followers'"));
    }
  }
}
