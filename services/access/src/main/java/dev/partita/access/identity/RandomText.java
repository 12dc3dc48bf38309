package dev.partita.access.identity;

import java.security.SecureRandom;

/** Unpredictable ids and bytes. */
public final class RandomText {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

  private RandomText() {}

  /** {@code prefix} and 80 random bits as 16 letters and digits. */
  public static String id(String prefix) {
    StringBuilder id = new StringBuilder(prefix);
    for (byte random : bytes(16)) {
      id.append(BASE32.charAt(random & 31));
    }
    return id.toString();
  }

  /** Random bytes that are fit for keys. */
  public static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
