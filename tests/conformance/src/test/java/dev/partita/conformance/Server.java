package dev.partita.conformance;

import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * A running server and its clients. With {@code -Dpartita.cluster=3} it is a cluster of so many
 * nodes, which take turns.
 *
 * @param process the first node
 * @param sdk the AWS SDK. It sends nothing twice, except what a cluster has surely not carried out
 * @param raw plain HTTP
 */
record Server(
    ServerProcess process,
    URI address,
    DynamoDbClient sdk,
    RawClient raw,
    @Nullable Balancer balancer,
    @Nullable ServerCluster cluster)
    implements AutoCloseable {
  static final int CLUSTER_SIZE = Integer.getInteger("partita.cluster", 1);

  static Server of(ServerProcess process) {
    URI address = process.address();
    return new Server(process, address, SdkClients.of(address), new RawClient(address), null, null);
  }

  /** The nodes of a cluster behind one address. */
  private static Server of(ServerCluster cluster) {
    // Until its group has a leader, a new table stays CREATING.
    for (URI node : cluster.addresses()) {
      try (RawClient probe = new RawClient(node)) {
        Patience.await(
            node + " is ready", () -> probe.getFromAdmin("health/ready").status() == 200);
      }
    }
    Balancer balancer = new Balancer(cluster::addresses);
    URI address = balancer.address();
    return new Server(
        cluster.nodes().getFirst(),
        address,
        SdkClients.ofCluster(address),
        RawClient.ofCluster(address),
        balancer,
        cluster);
  }

  /** Starts a server with its data below {@code directory}. */
  static Server start(Path directory, String... options) {
    return CLUSTER_SIZE > 1
        ? of(ServerCluster.startSteady(CLUSTER_SIZE, directory, options))
        : of(ServerProcess.startPooled(directory.resolve("data"), options));
  }

  /** Kills all its processes. */
  void kill() {
    if (cluster == null) {
      process.kill();
    } else {
      cluster.nodes().forEach(ServerProcess::kill);
    }
  }

  /** Starts a server that was killed, with the same directory and options. */
  Server startAgain(Path directory, String... options) {
    if (cluster == null) {
      return start(directory, options);
    }
    cluster.restartAll();
    return of(cluster);
  }

  @Override
  public void close() {
    sdk.close();
    raw.close();
    if (balancer != null) {
      balancer.close();
    }
    if (cluster == null) {
      process.close();
    } else {
      cluster.close();
    }
  }
}
