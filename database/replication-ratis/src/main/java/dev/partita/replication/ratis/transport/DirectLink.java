package dev.partita.replication.ratis.transport;

import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** Sends appends to followers without gRPC. Does not block. */
public interface DirectLink {
  /** Its key among the parameters of the Raft server. */
  String PARAMETER = DirectLink.class.getName();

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
