package dev.partita.bench.cost;

import dev.partita.client.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** Sets a server up with TLS and access control. */
public interface Security {
  /** The options of {@code partita start}. */
  List<String> options();

  /**
   * Creates a user who may use {@code table} on the server with the data directory {@code home}.
   */
  Endpoint user(URI address, Path home, String table) throws IOException;
}
