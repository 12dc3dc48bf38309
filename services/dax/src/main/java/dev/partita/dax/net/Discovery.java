package dev.partita.dax.net;

import dev.partita.dax.cbor.CborWriter;
import dev.partita.dax.codec.Replies;
import dev.partita.dax.port.DaxCluster;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers the call {@code endpoints}, from which clients learn the addresses that they dial. */
final class Discovery {
  private static final int NODE_ID = 0;
  private static final int HOST_NAME = 1;
  private static final int ADDRESS = 2;
  private static final int PORT = 3;
  private static final int ROLE = 4;
  private static final int ZONE = 5;
  private static final int LEADER_SESSION_ID = 6;
  private static final int LEADER = 1;
  private static final int REPLICA = 2;

  private final DaxCluster cluster;
  private final @Nullable InetSocketAddress advertised;

  /** An advertised port of 0 stands for the port that the server listens on. */
  Discovery(DaxCluster cluster, @Nullable InetSocketAddress advertised) {
    this.cluster = cluster;
    this.advertised = advertised;
  }

  /** This server's address for a client that has reached it at {@code local}. */
  InetSocketAddress own(InetSocketAddress local) {
    if (advertised == null) {
      return local;
    }
    return advertised.getPort() != 0
        ? advertised
        : new InetSocketAddress(advertised.getAddress(), local.getPort());
  }

  byte[] reply(InetSocketAddress local) {
    List<DaxCluster.Member> members = cluster.members();
    if (members.isEmpty()) {
      members = List.of(new DaxCluster.Member(1, own(local)));
    }
    CborWriter out = Replies.success().array(members.size());
    int role = LEADER;
    for (DaxCluster.Member member : members) {
      InetSocketAddress address = member.address();
      InetSocketAddress host = address.getAddress().isAnyLocalAddress() ? local : address;
      out.openMap().integer(NODE_ID).integer(member.id());
      out.integer(HOST_NAME).text(host.getHostString());
      out.integer(ADDRESS).bytes(host.getAddress().getAddress());
      out.integer(PORT).integer(address.getPort()).integer(ROLE).integer(role);
      out.integer(ZONE).text("partita").integer(LEADER_SESSION_ID).integer(1).end();
      role = REPLICA;
    }
    return out.toBytes();
  }
}
