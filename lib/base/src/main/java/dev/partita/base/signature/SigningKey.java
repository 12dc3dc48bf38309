package dev.partita.base.signature;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Arrays;

/** The key that a secret has for one day, region and service. Immutable and thread-safe. */
public final class SigningKey {
  /** The first line of a string to sign. */
  public static final String ALGORITHM = "AWS4-HMAC-SHA256";

  private final String scope;
  private final Hmac hmac;

  /**
   * Derives the key.
   *
   * @param scope {@code day/region/service/aws4_request}
   */
  public SigningKey(String secret, String scope) {
    Hmac derived = new Hmac(("AWS4" + secret).getBytes(UTF_8));
    for (String part : scope.split("/", -1)) {
      derived = new Hmac(derived.of(part.getBytes(UTF_8)));
    }
    this.scope = scope;
    this.hmac = derived;
  }

  /** The scope for which it was derived. */
  public String scope() {
    return scope;
  }

  /**
   * The string to sign for a request.
   *
   * @param canonicalHead the canonical request up to the hash of the body
   * @param bodyHash the SHA-256 of the body as it is sent
   */
  public static byte[] stringToSign(
      String time, String scope, byte[] canonicalHead, byte[] bodyHash) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(canonicalHead);
    byte[] hash = digest.digest(Sha256.hex(bodyHash));
    byte[] start = (ALGORITHM + '\n' + time + '\n' + scope + '\n').getBytes(UTF_8);
    return Sha256.endWithHex(Arrays.copyOf(start, start.length + 2 * hash.length), hash);
  }

  /** The signature in hexadecimal digits. */
  public byte[] sign(byte[] stringToSign) {
    return Sha256.hex(hmac.of(stringToSign));
  }
}
