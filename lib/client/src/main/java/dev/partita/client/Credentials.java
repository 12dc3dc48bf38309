package dev.partita.client;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * AWS credentials. {@link #toString} does not show the secret.
 *
 * @param renewal for keys that can expire or change: asked before each request for the present
 *     ones; throws {@link java.io.UncheckedIOException} if it fails
 */
public record Credentials(
    String accessKeyId,
    String secretAccessKey,
    Optional<String> sessionToken,
    Optional<Supplier<Credentials>> renewal) {

  /** Keys that never change. */
  public Credentials(String accessKeyId, String secretAccessKey, Optional<String> sessionToken) {
    this(accessKeyId, secretAccessKey, sessionToken, Optional.empty());
  }

  /** The keys with which to sign a request now. */
  public Credentials current() {
    return renewal.map(Supplier::get).orElse(this);
  }

  @Override
  public String toString() {
    return "Credentials[" + accessKeyId + "]";
  }
}
