package dev.partita.conformance;

import dev.partita.testing.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides a server to tests. It is started for the first test and stopped after the last. With
 * {@link OfGroups}, there is one server for each number of replication groups.
 */
final class SharedServer implements ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(SharedServer.class);

  /** The server and its directory, which is deleted with it. */
  private record Started(Server server, Path directory) implements AutoCloseable {
    static Started start(String... options) {
      try {
        Path directory = Files.createTempDirectory("partita-conformance");
        return new Started(Server.start(directory, options), directory);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    @Override
    public void close() throws IOException {
      server.close();
      Directories.delete(directory);
    }
  }

  /** Returns the server with this number of replication groups. */
  interface OfGroups {
    Server of(int groups);

    /**
     * A separate server, started with --test-controls. A test must reset the controls that it sets.
     */
    Server withTestControls(int groups);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == Server.class || type == OfGroups.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    ExtensionContext.Store store = context.getRoot().getStore(NAMESPACE);
    OfGroups servers = servers(store);
    if (parameter.getParameter().getType() == OfGroups.class) {
      return servers;
    }
    // One group is the default of a small single server; a cluster of tests has one per node.
    return servers.of(Server.CLUSTER_SIZE);
  }

  private static OfGroups servers(ExtensionContext.Store store) {
    return new OfGroups() {
      @Override
      public Server of(int groups) {
        return started("groups " + groups, groups);
      }

      @Override
      public Server withTestControls(int groups) {
        return started("test controls, groups " + groups, groups, "--test-controls");
      }

      private Server started(String name, int groups, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("--replication-groups", Integer.toString(groups)));
        return store
            .computeIfAbsent(name, key -> Started.start(all.toArray(String[]::new)), Started.class)
            .server();
      }
    };
  }
}
