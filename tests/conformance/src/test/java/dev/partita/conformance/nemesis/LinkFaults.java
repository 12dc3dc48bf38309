package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.nemesis.PacketFilter.Rule;
import dev.partita.conformance.nemesis.PacketFilter.Treatment;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Every way in which a single link, direction or port of a node can fail. */
enum LinkFaults {
  /** All packets between the node and one other. */
  LINK,
  /** The connections that the node opens to one other, to both ports. */
  DIRECTION,
  /** The connections that the node opens to the peer port of one other. */
  PEER_PORT_OF_ONE,
  RAFT_PORT_OF_ONE,
  /** The connections that all others open to the node's peer port. */
  PEER_PORT_INBOUND,
  RAFT_PORT_INBOUND,
  /** The connections that the node opens to the peer ports of all others. */
  PEER_PORT_OUTBOUND,
  RAFT_PORT_OUTBOUND,
  /** As a firewall on the node that blocks the port's number in both directions. */
  PEER_PORT_BOTH_WAYS;

  private static final int PEER = 0;
  private static final int RAFT = 1;

  List<Rule> rules(ServerCluster cluster, int node, int other) {
    return switch (this) {
      case LINK ->
          List.of(new Rule(node, other, Treatment.LOST), new Rule(other, node, Treatment.LOST));
      case DIRECTION ->
          List.of(block(cluster, node, other, PEER), block(cluster, node, other, RAFT));
      case PEER_PORT_OF_ONE -> List.of(block(cluster, node, other, PEER));
      case RAFT_PORT_OF_ONE -> List.of(block(cluster, node, other, RAFT));
      case PEER_PORT_INBOUND -> inbound(cluster, node, PEER).toList();
      case RAFT_PORT_INBOUND -> inbound(cluster, node, RAFT).toList();
      case PEER_PORT_OUTBOUND -> outbound(cluster, node, PEER).toList();
      case RAFT_PORT_OUTBOUND -> outbound(cluster, node, RAFT).toList();
      case PEER_PORT_BOTH_WAYS ->
          Stream.concat(inbound(cluster, node, PEER), outbound(cluster, node, PEER)).toList();
    };
  }

  private static Stream<Rule> inbound(ServerCluster cluster, int node, int port) {
    return others(cluster, node).mapToObj(other -> block(cluster, other, node, port));
  }

  private static Stream<Rule> outbound(ServerCluster cluster, int node, int port) {
    return others(cluster, node).mapToObj(other -> block(cluster, node, other, port));
  }

  private static IntStream others(ServerCluster cluster, int node) {
    return IntStream.range(0, cluster.nodes().size()).filter(other -> other != node);
  }

  private static Rule block(ServerCluster cluster, int from, int to, int port) {
    return new Rule(from, to, Treatment.LOST, cluster.peerPort(to) + port);
  }
}
