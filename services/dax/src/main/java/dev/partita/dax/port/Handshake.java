package dev.partita.dax.port;

import org.jspecify.annotations.Nullable;

/**
 * What is known about a connection. Nothing in it is verified.
 *
 * @param signature from the last call of authorizeConnection; null if there was none, or if it was
 *     malformed
 * @param source the client's IP address
 * @param secure whether the connection uses TLS
 */
public record Handshake(
    Caller claimed, @Nullable Signature signature, String source, boolean secure) {

  /**
   * Signature Version 4 for the service {@code dax}.
   *
   * @param digits the signature in hexadecimal
   */
  public record Signature(
      String accessKeyId,
      String digits,
      String stringToSign,
      @Nullable String sessionToken,
      @Nullable String userAgent) {
    @Override
    public String toString() {
      return "Signature";
    }
  }
}
