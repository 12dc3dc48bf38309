package org.apache.ratis.server.impl;

import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;

/** Has a leader lose what sends its log to a member. */
public final class LostSender {
  private LostSender() {}

  /** The server must lead the group. */
  public static void lose(RaftServer.Division division, RaftPeerId member) {
    LeaderStateImpl leader = ((RaftServerImpl) division).getRole().getLeaderStateNonNull();
    LogAppender sender = leader.getLogAppender(member).orElseThrow();
    sender.stopAsync().join();
    try {
      var senders = LeaderStateImpl.class.getDeclaredField("senders");
      senders.setAccessible(true);
      ((LeaderStateImpl.SenderList) senders.get(leader)).removeAll(List.of(sender));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Ratis has changed", e);
    }
  }
}
