package dev.partita.cli;

import dev.partita.access.identity.AuthMode;
import dev.partita.client.ApiClient;
import dev.partita.client.Endpoint;
import dev.partita.server.Node;
import dev.partita.server.NodeConfiguration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Starts the server. Tests replace it. */
interface NodeStarter {

  /**
   * Starts a node and returns when it serves requests.
   *
   * @throws IOException if the address cannot be bound; the cause explains why
   * @throws dev.partita.storage.StorageException if the data directory cannot be used; the message
   *     is one line for the operator
   */
  RunningNode start(NodeConfiguration configuration) throws IOException;

  /** Like {@link #start(NodeConfiguration)}; health checks fail until {@code isInitialized}. */
  default RunningNode start(NodeConfiguration configuration, BooleanSupplier isInitialized)
      throws IOException {
    return start(configuration);
  }

  /** A node that serves requests. */
  interface RunningNode extends AutoCloseable {
    /** The address where it listens, with the actual port. */
    InetSocketAddress address();

    /** What the node contained when it started. */
    Node.Contents contents();

    /** The mode of access control. */
    default AuthMode authMode() {
      return AuthMode.OPEN;
    }

    /** The file with the administrator's key; null if it has none. */
    default @Nullable Path credentialsFile() {
      return null;
    }

    /** The URL of its DAX endpoint; null if it has none. */
    default @Nullable String daxUrl() {
      return null;
    }

    /** A client that may do everything on the node, which listens at {@code url}. */
    default ApiClient client(URI url) {
      return new ApiClient(new Endpoint(url, "us-east-1", Optional.empty()));
    }

    /** Finishes requests in flight, makes everything durable and stops. */
    @Override
    void close();
  }
}
