package dev.partita.migrate.remote;

import dev.partita.client.Endpoint;
import dev.partita.migrate.state.Side;
import java.io.IOException;

/** Finds the keys, the region and the trust for a side. */
@FunctionalInterface
public interface Connector {
  /** Throws an exception with a message for the user if the side's settings are unusable. */
  Endpoint connect(Side side) throws IOException;

  /** The URL that the user has set for another service of AWS, such as {@code s3}, or empty. */
  default String serviceUrl(String service) {
    return "";
  }
}
