package dev.partita.replication.ratis.transport;

import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/** Sends appends to followers without gRPC. Does not block. */
public interface DirectLink {
  /** Its key among the parameters of the Raft server. */
  String PARAMETER = DirectLink.class.getName();

  /** Whether the last response of an appender's follower says nothing about its gRPC connection. */
  static boolean carriedLastResponse(LogAppender appender) {
    return appender instanceof DirectAppender direct && direct.wasLastResponseDirect();
  }

  /** Whether processor time is scarce, so that followers outside the quorum should be paced. */
  boolean isUnderPressure();

  /** Runs a step that does not block after one interval of a paced follower's pause. */
  void afterPause(Runnable step);

  /**
   * Sends a request, which may arrive late, twice or never.
   *
   * @param callback runs once, later; gets null if the follower declined or did not respond
   */
  void send(
      RaftPeerId follower,
      AppendEntriesRequestProto request,
      Consumer<@Nullable AppendEntriesReplyProto> callback);
}
