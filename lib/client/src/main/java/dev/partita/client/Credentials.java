package dev.partita.client;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * AWS credentials. {@link #toString} does not show the secret.
 *
 * @param renewal for keys that can expire or change: asked before each request for the present
 *     ones; throws {@link java.io.UncheckedIOException} if it fails
 * @param source where the keys were found, for error messages; may be empty
 */
public record Credentials(
    String accessKeyId,
    String secretAccessKey,
    Optional<String> sessionToken,
    Optional<Supplier<Credentials>> renewal,
    String source) {

  /** Keys of unknown source. */
  public Credentials(
      String accessKeyId,
      String secretAccessKey,
      Optional<String> sessionToken,
      Optional<Supplier<Credentials>> renewal) {
    this(accessKeyId, secretAccessKey, sessionToken, renewal, "");
  }

  /** Keys that never change. */
  public Credentials(String accessKeyId, String secretAccessKey, Optional<String> sessionToken) {
    this(accessKeyId, secretAccessKey, sessionToken, Optional.empty());
  }

  /** The same keys with a source that continues "the key is from". */
  public Credentials withSource(String text) {
    return new Credentials(accessKeyId, secretAccessKey, sessionToken, renewal, text);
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
