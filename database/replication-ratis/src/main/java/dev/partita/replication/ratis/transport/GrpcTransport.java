package dev.partita.replication.ratis.transport;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** The gRPC transport with {@link OnDemandAppender}. Public because Ratis instantiates it. */
public final class GrpcTransport implements RpcType {
  @Override
  public String name() {
    return GrpcTransport.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    DirectLink link = parameters.get(DirectLink.PARAMETER, DirectLink.class);
    ServerDecorator decorator = parameters.get(ServerDecorator.PARAMETER, ServerDecorator.class);
    return new GrpcFactory(parameters) {
      @Override
      public GrpcServices newRaftServerRpc(RaftServer server) {
        return super.newRaftServerRpc(decorator == null ? server : decorator.decorate(server));
      }

      @Override
      public LogAppender newLogAppender(
          RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        return link == null
            ? new OnDemandAppender(division, leader, follower)
            : new DirectAppender(division, leader, follower, link);
      }
    };
  }
}
