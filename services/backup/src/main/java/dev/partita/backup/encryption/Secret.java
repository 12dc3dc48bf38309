package dev.partita.backup.encryption;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A master key or a data key. It is used only to derive other keys, and is never printed. */
final class Secret {
  static final int BYTES = 32;
  static final int ID_BYTES = 8;
  private static final String HMAC = "HmacSHA256";
  private static final SecureRandom RANDOM = new SecureRandom();

  private final byte[] bytes;
  private final String id;

  Secret(byte[] bytes) {
    this.bytes = bytes.clone();
    byte[] label = "partita key id".getBytes(StandardCharsets.US_ASCII);
    this.id = HexFormat.of().formatHex(derive(label), 0, ID_BYTES);
  }

  static Secret generate() {
    return new Secret(randomBytes());
  }

  /** Not injected: a seeded source would repeat keys and salts. */
  static byte[] randomBytes() {
    byte[] random = new byte[BYTES];
    RANDOM.nextBytes(random);
    return random;
  }

  /** A public name, in 16 hexadecimal digits. */
  String id() {
    return id;
  }

  byte[] bytes() {
    return bytes.clone();
  }

  byte[] derive(byte[]... context) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(bytes, HMAC));
      for (byte[] part : context) {
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException required) {
      throw new IllegalStateException(required);
    }
  }
}
