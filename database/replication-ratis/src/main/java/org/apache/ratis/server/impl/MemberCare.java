package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Does for the members of a group what Ratis 3.3 leaves undone, and tells how far they are. It is
 * in Ratis's package because nothing public leads there; a new version of Ratis that changes these
 * classes does not compile with it.
 */
public final class MemberCare {
  private MemberCare() {}

  /**
   * Called every few heartbeats for a group's place in this server.
   *
   * <p>On the leader: Ratis never notes that a new listener has caught up, nor a follower whose
   * connection began anew. Both would hold up the next change of members, and be left without the
   * log if it failed. And whether a new member answers at all is looked at only while nothing is
   * written.
   *
   * <p>On the others: Ratis gives a member the role of a listener only when it starts. Until then
   * it would stand for election, find that it must not, and close the group.
   */
  public static void tend(RaftServer.Division division) {
    if (!(division instanceof RaftServerImpl server) || !server.getInfo().isAlive()) {
      return;
    }
    LeaderStateImpl leader = server.getRole().getLeaderState().orElse(null);
    if (leader == null) {
      takeRole(server);
      return;
    }
    RaftConfigurationImpl configuration = server.getRaftConf();
    serveAll(server, leader, configuration);
    leader
        .getLogAppenders()
        .map(LogAppender::getFollower)
        .map(FollowerInfoImpl.class::cast)
        .filter(Predicate.not(FollowerInfoImpl::isCaughtUp))
        .forEach(follower -> {
          if (configuration.containsInConf(
              follower.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
            // The leader's event thread dies if this changes during its check of new members.
            synchronized (server) {
              follower.catchUp();
            }
          } else {
            // Has the leader look at what it waits for.
            leader.onFollowerSuccessAppendEntries(follower);
          }
        });
  }

  /**
   * Gives each member a sender. A new one whose sender fails before it has caught up would
   * otherwise count at once and get nothing.
   */
  private static void serveAll(
      RaftServerImpl server, LeaderStateImpl leader, RaftConfigurationImpl configuration) {
    Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
        .flatMap(role -> configuration.getCurrentPeers(role).stream())
        .filter(peer -> !peer.getId().equals(server.getId()))
        .filter(peer -> leader.getLogAppender(peer.getId()).isEmpty())
        .forEach(peer -> {
          synchronized (server) {
            if (leader.getLogAppender(peer.getId()).isEmpty()) {
              // Ratis replaces a sender that has failed, but adds none.
              FollowerInfoImpl follower =
                  new FollowerInfoImpl(
                      server.getMemberId(),
                      peer,
                      server.getRaftConf()::getPeer,
                      Timestamp.currentTime(),
                      0,
                      false);
              leader.restart(
                  server.getRaftServer().getFactory().newLogAppender(server, leader, follower));
            }
          }
        });
  }

  /**
   * Whether this leader waits for a new member to catch up, but sends it nothing: Ratis replaces a
   * failed sender only for members of the current configuration.
   */
  public static boolean isStranded(RaftServer.Division division, RaftPeerId member) {
    RaftServerImpl server = (RaftServerImpl) division;
    synchronized (server) {
      return server
          .getRole()
          .getLeaderState()
          .filter(leader ->
              leader.isBootStrappingPeer(member) && leader.getLogAppender(member).isEmpty())
          .isPresent();
    }
  }

  static void takeRole(RaftServerImpl server) {
    if (hasRoleToChange(server)) {
      synchronized (server) {
        if (hasRoleToChange(server)) {
          server
              .getRole()
              .transitionRole(isVoter(server) ? RaftPeerRole.FOLLOWER : RaftPeerRole.LISTENER);
        }
      }
    }
  }

  private static boolean hasRoleToChange(RaftServerImpl server) {
    if (!server.isRunning()) {
      return false;
    }
    return switch (server.getRole().getCurrentRole()) {
      case FOLLOWER ->
          !isVoter(server)
              && server.getRaftConf().containsInConf(server.getId(), RaftPeerRole.LISTENER);
      case LISTENER -> isVoter(server);
      case LEADER, CANDIDATE, UNRECOGNIZED -> false;
    };
  }

  /** One that is about to become a voter, or was one until now, votes meanwhile. */
  private static boolean isVoter(RaftServerImpl server) {
    RaftConfigurationImpl configuration = server.getRaftConf();
    return configuration.containsInConf(server.getId())
        || configuration.containsInOldConf(server.getId());
  }

  /**
   * How many entries a member has not confirmed of those that are committed, as the leader knows.
   *
   * @return {@link Long#MAX_VALUE} if this server does not lead, or the member has not answered
   *     within {@code silentMillisMax}
   */
  public static long entriesBehind(
      RaftServer.Division division, RaftPeerId member, long silentMillisMax) {
    if (!(division instanceof RaftServerImpl server)) {
      return Long.MAX_VALUE;
    }
    long committed = server.getRaftLog().getLastCommittedIndex();
    return follower(server, member)
        .filter(follower -> isAnswering(follower, silentMillisMax))
        .map(follower -> Math.max(0, committed - follower.getMatchIndex()))
        .orElse(Long.MAX_VALUE);
  }

  /** Whether a member has confirmed the entry with the present members, if this server leads. */
  public static boolean hasConfiguration(RaftServer.Division division, RaftPeerId member) {
    return division instanceof RaftServerImpl server
        && follower(server, member)
            .filter(follower -> follower.getMatchIndex() >= server.getRaftConf().getLogEntryIndex())
            .isPresent();
  }

  /**
   * Has a member stand for election at once. Ratis offers that too, but not while a new member is
   * catching up, which can take hours.
   *
   * @return false if it refuses, such as for lack of entries
   */
  public static boolean elect(RaftServer.Division division, RaftPeerId member) throws IOException {
    return division instanceof RaftServerImpl server
        && server
            .getServerRpc()
            .startLeaderElection(
                ServerProtoUtils.toStartLeaderElectionRequestProto(
                    server.getMemberId(), member, server.getState().getLastEntry()))
            .getServerReply()
            .getSuccess();
  }

  /**
   * Has this server stand for election at once.
   *
   * @param isCertain whether the leader is gone for certain; otherwise the voters are asked first
   *     whether they still have one
   */
  public static void standForElection(RaftServer.Division division, boolean isCertain) {
    if (division instanceof RaftServerImpl server) {
      synchronized (server) {
        if (server.isRunning() && server.getInfo().isFollower() && isVoter(server)) {
          server.changeToCandidate(isCertain);
        }
      }
    }
  }

  /** Restarts a follower's election timeout. */
  public static void postponeElection(RaftServer.Division division) {
    ((RaftServerImpl) division)
        .getRole()
        .getFollowerState()
        .ifPresent(follower -> follower.updateLastRpcTime(FollowerState.UpdateType.REQUEST_VOTE));
  }

  /**
   * When this server last heard of the leader that it follows; null if it follows none, or has just
   * begun to.
   */
  public static @Nullable Timestamp heardOfLeader(RaftServer.Division division) {
    return division instanceof RaftServerImpl server && server.getInfo().getLeaderId() != null
        ? server.getRole().getFollowerState().map(FollowerState::getLastRpcTime).orElse(null)
        : null;
  }

  private static Optional<FollowerInfo> follower(RaftServerImpl leader, RaftPeerId member) {
    return leader
        .getRole()
        .getLeaderState()
        .flatMap(state -> state.getLogAppender(member))
        .map(LogAppender::getFollower);
  }

  private static boolean isAnswering(FollowerInfo follower, long silentMillisMax) {
    return follower.getLastRpcResponseTime().elapsedTimeMs() <= silentMillisMax;
  }
}
