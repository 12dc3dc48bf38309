package dev.partita.cli;

import dev.partita.server.Node;
import dev.partita.server.NodeConfiguration;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The real server. */
record RunningServer(Node node) implements NodeStarter.RunningNode {

  static NodeStarter.RunningNode start(NodeConfiguration configuration) throws IOException {
    return new RunningServer(Node.start(configuration));
  }

  @Override
  public InetSocketAddress address() {
    return node.address();
  }

  @Override
  public Node.Contents contents() {
    return node.contents();
  }

  @Override
  public @Nullable String daxUrl() {
    return node.daxUrl();
  }

  @Override
  public void close() {
    node.close();
  }
}
