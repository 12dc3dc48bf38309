package dev.partita.cli.cluster;

import dev.partita.cli.cert.LocalCertificates;
import dev.partita.cli.options.AccessOptions;
import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.ServerAddress;
import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;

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

  /** Prints the node's address, because the user may have meant a cluster in another directory. */
  static AdminClient ofVariable(
      Map<String, String> environment, AccessOptions access, PrintWriter errors)
      throws IOException {
    URI address = ServerAddress.uri(environment);
    errors.println("partita cluster: using " + Printable.line(address.toString()));
    errors.flush();
    return access.client(address);
  }
}
