package dev.partita.backup.store;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The digest that S3 uses for ETags and Kinesis for partition keys. Not for security. */
public final class Md5 {
  private Md5() {}

  public static byte[] of(byte[] content, int length) {
    try {
      MessageDigest digest = MessageDigest.getInstance("MD5");
      digest.update(content, 0, length);
      return digest.digest();
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("this JVM has no MD5", missing);
    }
  }
}
