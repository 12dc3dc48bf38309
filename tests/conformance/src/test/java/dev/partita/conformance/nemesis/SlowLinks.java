package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Delays everything that other nodes send to one node. The delay rises gradually, so the node sees
 * no gap between messages. Its connections are reset at the start and at the end.
 */
final class SlowLinks implements Fault {
  static final String NAME = "slow link";

  private static final Duration PEAK_MIN = Duration.ofMillis(1_500);
  private static final Duration PEAK_MAX = Duration.ofSeconds(3);

  /** The nodes reconnect before the delay begins. */
  private static final Duration RECONNECTION = Duration.ofSeconds(3);

  private final ServerCluster cluster;
  private final PacketFilter network;
  private volatile boolean hasPeaked;

  SlowLinks(ServerCluster cluster, PacketFilter network) {
    this.cluster = cluster;
    this.network = network;
  }

  @Override
  public Cure strike(int node, RandomGenerator random) throws IOException {
    long peakNanos = random.nextLong(PEAK_MIN.toNanos(), PEAK_MAX.toNanos());
    double slope = random.nextDouble(0.25, 0.35);
    long start = System.nanoTime() + RECONNECTION.toNanos();
    OneWayDelay proxy =
        new OneWayDelay(() -> {
          long nanos = (long) (slope * (System.nanoTime() - start));
          if (nanos >= peakNanos) {
            hasPeaked = true;
          }
          return Math.clamp(nanos, 0, peakNanos);
        });
    for (int other = 0; other < cluster.nodes().size(); other++) {
      if (other != node) {
        forward(proxy, other, node, /* delaysRequests= */ true);
        forward(proxy, node, other, /* delaysRequests= */ false);
      }
    }
    network.divert(node);
    return Faults.once(() -> {
      network.endDiversion();
      proxy.close();
    });
  }

  private void forward(OneWayDelay proxy, int from, int to, boolean delaysRequests)
      throws IOException {
    for (int port : List.of(cluster.peerPort(to), cluster.peerPort(to) + 1)) {
      proxy.forward(
          new InetSocketAddress(InetAddress.ofLiteral(network.address(from, to)), port),
          new InetSocketAddress(InetAddress.ofLiteral(network.address(to, to)), port),
          delaysRequests);
    }
  }

  /** Whether any bytes were held for the full delay. */
  boolean hasPeaked() {
    return hasPeaked;
  }
}
