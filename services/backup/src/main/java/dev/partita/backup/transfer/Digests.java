package dev.partita.backup.transfer;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Hashes that every JDK provides. */
public final class Digests {
  private Digests() {}

  public static byte[] sha256(String text) {
    return algorithm("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The MD5 of the first {@code length} bytes, in base64. */
  public static String md5(byte[] content, int length) {
    MessageDigest digest = algorithm("MD5");
    digest.update(content, 0, length);
    return Base64.getEncoder().encodeToString(digest.digest());
  }

  private static MessageDigest algorithm(String name) {
    try {
      return MessageDigest.getInstance(name);
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException(missing);
    }
  }
}
