package dev.partita.server.admin;

import dev.partita.peer.PeerNetwork;
import dev.partita.peer.PeerNetwork.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The metrics of the connections to the other nodes of a cluster. */
final class PeerMetrics {
  private static final double MILLIS_PER_SECOND = 1_000;

  private final MetricsText text;
  private final PeerNetwork network;
  private final List<Map.Entry<String, PeerState>> peers;

  PeerMetrics(MetricsText text, PeerNetwork network) {
    this.text = text;
    this.network = network;
    this.peers = new ArrayList<>(network.states().entrySet());
  }

  void write() {
    gauge(
        "partita_peer_connected",
        "Whether this node can send requests to the other one: 1 yes, 0 no.",
        peers,
        of -> of.connected() ? 1 : 0);
    gauge(
        "partita_peer_asked_bytes",
        "Requests to the other node that have no reply yet.",
        peers,
        PeerState::askedBytes);
    gauge(
        "partita_peer_clock_ahead_seconds",
        "How far the other node's clock is ahead of this one's.",
        peers.stream().filter(peer -> peer.getValue().isClockMeasured()).toList(),
        of -> of.clockAheadMillis() / MILLIS_PER_SECOND);
    text.gauge(
        "partita_peers_held_bytes",
        "Requests and answers between nodes that this node holds.",
        network.heldBytes());
    String received = "partita_peers_received_bytes_total";
    text.counter(received, "Requests and answers from other nodes, without the Raft logs.")
        .sample(received, network.receivedBytes());
    String certificate = "partita_certificate_days";
    text.gauge(certificate, "Whole days until the node's certificate expires.");
    network.certificateDaysLeft().ifPresent(days -> text.sample(certificate, days));
  }

  private void gauge(
      String name,
      String help,
      List<Map.Entry<String, PeerState>> known,
      Function<PeerState, Number> values) {
    text.gauge(name, help)
        .samples(name, "peer", known, Map.Entry::getKey, peer -> values.apply(peer.getValue()));
  }
}
