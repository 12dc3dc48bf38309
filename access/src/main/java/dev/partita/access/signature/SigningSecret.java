package dev.partita.access.signature;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Mac;

/** A secret access key and the signing keys that were last derived from it. Thread-safe. */
public final class SigningSecret {
  /** A client uses few scopes on a day: one for each region and service. */
  private static final int SCOPES_MAX = 8;

  private final byte[] seed;
  private volatile List<SigningKey> recent = List.of();

  /** The MAC is initialized and never updated; each use clones it. */
  private record SigningKey(String scope, Mac mac) {}

  /** Wraps the secret access key {@code secret}. */
  public SigningSecret(String secret) {
    this.seed = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
  }

  /** Whether {@code signature} is this secret's for {@code text}. Compares in constant time. */
  public boolean signed(String scope, String text, String signature) {
    return MessageDigest.isEqual(
        sign(scope, text).getBytes(StandardCharsets.ISO_8859_1),
        signature.getBytes(StandardCharsets.ISO_8859_1));
  }

  /**
   * The signature of a string to sign, in hexadecimal.
   *
   * @param scope {@code day/region/service/aws4_request}
   */
  public String sign(String scope, String text) {
    try {
      Mac mac = (Mac) key(scope).mac.clone();
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (CloneNotSupportedException unsupported) {
      return HexFormat.of().formatHex(Digests.hmac(derive(scope), text));
    }
  }

  private SigningKey key(String scope) {
    List<SigningKey> known = recent;
    for (SigningKey key : known) {
      if (key.scope.equals(scope)) {
        return key;
      }
    }
    SigningKey key = new SigningKey(scope, Digests.newHmac(derive(scope)));
    recent = Stream.concat(Stream.of(key), known.stream()).limit(SCOPES_MAX).toList();
    return key;
  }

  private byte[] derive(String scope) {
    byte[] key = seed;
    for (String part : scope.split("/", -1)) {
      key = Digests.hmac(key, part);
    }
    return key;
  }
}
