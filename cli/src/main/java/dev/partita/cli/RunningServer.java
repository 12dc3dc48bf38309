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

/** The real server. */
record RunningServer(Node node) implements NodeStarter.RunningNode {

  /** Starts real nodes. */
  static final NodeStarter STARTER =
      new NodeStarter() {
        @Override
        public RunningNode start(NodeConfiguration configuration) throws IOException {
          return start(configuration, () -> true);
        }

        @Override
        public RunningNode start(NodeConfiguration configuration, BooleanSupplier isInitialized)
            throws IOException {
          return new RunningServer(Node.start(configuration, isInitialized));
        }
      };

  @Override
  public InetSocketAddress address() {
    return node.address();
  }

  @Override
  public Node.Contents contents() {
    return node.contents();
  }

  @Override
  public AuthMode authMode() {
    return node.access().mode();
  }

  @Override
  public Path credentialsFile() {
    return node.access().credentialsFile();
  }

  @Override
  public @Nullable String daxUrl() {
    return node.daxUrl();
  }

  @Override
  public ApiClient client(URI url) {
    return new ApiClient(
        new Endpoint(url, "us-east-1", Optional.empty()), new InProcessApi(node.entry()));
  }

  @Override
  public void close() {
    node.close();
  }
}
