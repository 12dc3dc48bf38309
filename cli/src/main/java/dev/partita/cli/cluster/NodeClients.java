package dev.partita.cli.cluster;

import dev.partita.cli.cert.LocalCertificates;
import dev.partita.cli.options.AccessOptions;
import dev.partita.cli.options.AdminClient;
import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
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

  /** Prefers a local cluster, and prints the address, because the user may have meant the other. */
  static AdminClient ofDirectoryOrConfiguration(
      Path directory, AccessOptions access, PrintWriter errors) throws IOException {
    AdminClient client =
        LocalCluster.isIn(directory)
            ? ofAnyNode(LocalCluster.open(directory), access)
            : access.client(null);
    errors.println("partita cluster: using " + Printable.line(client.endpoint().toString()));
    errors.flush();
    return client;
  }
}
