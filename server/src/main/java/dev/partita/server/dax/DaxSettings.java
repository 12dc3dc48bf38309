package dev.partita.server.dax;

import dev.partita.dax.DaxConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node's DAX endpoint. It listens on the node's host.
 *
 * @param port 0 lets the system choose
 * @param advertise {@code HOST[:PORT]} that discovery returns; null for the listen address
 * @param itemTtl zero means that items never expire
 * @param queryTtl zero turns the query cache off
 * @param certificate a PEM certificate chain for {@code daxs://}; null for {@code dax://}
 * @param key the certificate's private key
 */
public record DaxSettings(
    int port,
    @Nullable String advertise,
    Duration itemTtl,
    Duration queryTtl,
    @Nullable Path certificate,
    @Nullable Path key) {

  /** All errors in the settings, one per line; may be empty. */
  public List<String> errors() {
    if ((certificate == null) != (key == null)) {
      return List.of("dax-certificate and dax-key must be set together");
    }
    try {
      configuration("", Integer.MAX_VALUE);
      return List.of();
    } catch (IllegalArgumentException invalid) {
      return List.of(String.valueOf(invalid.getMessage()));
    }
  }

  DaxConfiguration configuration(String host, long shareBytes) {
    return new DaxConfiguration(
        host,
        port,
        advertise,
        certificate == null || key == null ? null : new DaxConfiguration.Tls(certificate, key),
        itemTtl,
        queryTtl,
        shareBytes,
        shareBytes);
  }
}
