package dev.partita.junit;

import java.net.URI;

/** The server of the current test. It accepts any credentials and any region. */
public final class Partita {
  private final URI endpoint;

  Partita(URI endpoint) {
    this.endpoint = endpoint;
  }

  /** The URL for clients. It changes between tests only if another program takes the port. */
  public URI endpoint() {
    return endpoint;
  }

  /** The server's test controls. */
  public TestControls controls() {
    return new TestControls(endpoint);
  }
}
