package dev.partita.access.gate;

import dev.partita.base.signature.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Temporary credentials, which are not stored. The secret is an HMAC of the key id, and the token
 * is the {@link Session} with its HMAC, so every node that has the session key can verify them.
 */
public final class SessionTokens {
  /** The ids of temporary keys begin with it, as on AWS. */
  static final String PREFIX = "ASIA";

  private static final int SECRET_BYTES = 30;

  private final Hmac key;

  SessionTokens(byte[] key) {
    this.key = new Hmac(key);
  }

  /** The secret access key of a temporary key. */
  public String secret(String accessKeyId) {
    byte[] mac = hmac("secret " + accessKeyId);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(mac, SECRET_BYTES));
  }

  /** The session token. */
  public String token(Session session) {
    String payload = Base64.getEncoder().encodeToString(session.encode());
    return payload + "." + seal(payload);
  }

  private String seal(String payload) {
    return Base64.getEncoder().encodeToString(hmac("token " + payload));
  }

  /** The session of {@code token}; null unless it was issued here for this key id. */
  @Nullable Session open(String token, String accessKeyId) {
    String payload = token.substring(0, Math.max(0, token.indexOf('.')));
    if (!isSame(payload + "." + seal(payload), token)) {
      return null;
    }
    Session session = Session.decode(Base64.getDecoder().decode(payload));
    return session.accessKeyId().equals(accessKeyId) ? session : null;
  }

  /** Compares in constant time. */
  static boolean isSame(String expected, String given) {
    return MessageDigest.isEqual(
        expected.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
  }

  private byte[] hmac(String text) {
    return key.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
