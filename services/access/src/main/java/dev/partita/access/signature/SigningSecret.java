package dev.partita.access.signature;

import dev.partita.base.signature.SigningKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Stream;

/** A secret access key and the signing keys that were last derived from it. Thread-safe. */
public final class SigningSecret {
  /** A client uses few scopes on a day: one for each region and service. */
  private static final int SCOPES_MAX = 8;

  private final String secret;
  private volatile List<SigningKey> recent = List.of();

  /** Wraps the secret access key {@code secret}. */
  public SigningSecret(String secret) {
    this.secret = secret;
  }

  /**
   * Whether {@code signature} is this secret's. Compares in constant time.
   *
   * @param scope {@code day/region/service/aws4_request}
   */
  public boolean signed(String scope, byte[] stringToSign, String signature) {
    return MessageDigest.isEqual(
        key(scope).sign(stringToSign), signature.getBytes(StandardCharsets.ISO_8859_1));
  }

  private SigningKey key(String scope) {
    List<SigningKey> known = recent;
    for (SigningKey key : known) {
      if (key.scope().equals(scope)) {
        return key;
      }
    }
    SigningKey key = new SigningKey(secret, scope);
    recent = Stream.concat(Stream.of(key), known.stream()).limit(SCOPES_MAX).toList();
    return key;
  }
}
