package dev.partita.cli.cluster;

import dev.partita.cli.cert.LocalCertificates;
import dev.partita.cli.options.AccessOptions;
import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;

/** Finds the node that a command calls if {@code --endpoint} names none. */
final class NodeClients {
  private NodeClients() {}

  /** The first node of a local cluster that responds. */
  static AdminClient ofAnyNode(LocalCluster cluster, AccessOptions access) throws IOException {
    String state = " runs";
    for (LocalNode node : cluster.nodes()) {
      if (node.isServing()) {
        LocalCertificates files = cluster.certificates();
        Path authority = files.exist() ? files.authority() : null;
        AdminClient client = access.client(node.address(), cluster.administratorKeys(), authority);
        if (!client.isFrozen()) {
          return client;
        }
        state = " responds";
      }
    }
    throw new IOException("no node of the cluster in " + cluster.directory() + state);
  }

  /**
   * The configured server, or the local cluster to which it belongs. Prints the address.
   *
   * @throws IOException also if the directory has a cluster and another server is configured
   */
  static AdminClient ofDirectoryOrConfiguration(
      Path directory, AccessOptions access, PrintWriter errors) throws IOException {
    AdminClient client = access.client(null);
    if (LocalCluster.isIn(directory)) {
      LocalCluster cluster = LocalCluster.open(directory);
      URI named = client.endpoint();
      if (!String.valueOf(named.getHost()).matches("localhost|127\\.0\\.0\\.1|\\[::1]")
          || cluster.nodes().stream()
              .noneMatch(node -> node.address().getPort() == named.getPort())) {
        throw new IOException(
            "the environment names %s, but %s has another cluster; give --data or --endpoint"
                .formatted(named, directory));
      }
      client = ofAnyNode(cluster, access);
    }
    errors.println("partita cluster: using " + Printable.line(client.endpoint().toString()));
    errors.flush();
    return client;
  }
}
