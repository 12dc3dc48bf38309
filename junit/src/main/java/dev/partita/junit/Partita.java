package dev.partita.junit;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/** The server of the current test. It accepts any region and any secret key. */
public final class Partita {
  private final URI endpoint;
  private final @Nullable String account;

  /** {@code account} is null on a server without accounts. */
  Partita(URI endpoint, @Nullable String account) {
    this.endpoint = endpoint;
    this.account = account;
  }

  /**
   * The access key for clients. With {@link PartitaAccount} and {@link PartitaWorker} it is the id
   * of the test's account, and no other key reaches that account. With {@link PartitaTest} any key
   * works.
   */
  public String accessKeyId() {
    return account == null ? "partita" : account;
  }

  /** The URL for clients. It changes between tests only if another program takes the port. */
  public URI endpoint() {
    return endpoint;
  }

  /** The server's test controls. */
  public TestControls controls() {
    return new TestControls(endpoint, account);
  }

  /** The requests of this test. Needs the option {@code --inspect}. */
  public Requests requests() {
    return new Requests(endpoint, account);
  }
}
