package dev.partita.client;

import java.net.URI;
import java.util.Optional;

/**
 * Where requests go and how they are signed.
 *
 * @param address {@code http} or {@code https}, with a host and no path
 * @param region part of the signature
 * @param credentials if present, every request is signed with Signature Version 4; if empty,
 *     requests carry a fixed header of the same form, which is enough for servers that check no
 *     signatures
 * @param trust the authorities of the server's certificate; if empty, the platform's
 */
public record Endpoint(
    URI address, String region, Optional<Credentials> credentials, Optional<ServerTrust> trust) {

  /** An endpoint whose certificate, if it has one, the platform trusts. */
  public Endpoint(URI address, String region, Optional<Credentials> credentials) {
    this(address, region, credentials, Optional.empty());
  }

  /** Checks the address and the region. */
  public Endpoint {
    String scheme = address.getScheme() == null ? "" : address.getScheme();
    String path = address.getPath() == null ? "" : address.getPath();
    require(
        scheme.equals("http") || scheme.equals("https"),
        "an endpoint begins with http:// or https://: " + address);
    require(
        address.getHost() != null || !String.valueOf(address.getAuthority()).contains("_"),
        "a host name must not contain an underscore; use an alias without one, or the IP address: "
            + address);
    require(address.getHost() != null, "the endpoint has no host: " + address);
    require(path.isEmpty() || path.equals("/"), "the endpoint has a path: " + address);
    require(region.matches("[A-Za-z0-9-]{1,64}"), "not a region: " + region);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
