package dev.partita.base.signature;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;

/** SHA-256 without a provider lookup for each use. */
public final class Sha256 {
  /** Never updated. The JDK's own provider is named because its digests can be cloned. */
  private static final MessageDigest EMPTY = create();

  private static final int DIGIT_BITS = 4;

  private Sha256() {}

  private static MessageDigest create() {
    try {
      return MessageDigest.getInstance("SHA-256", "SUN");
    } catch (GeneralSecurityException required) {
      throw new IllegalStateException(required);
    }
  }

  /** The hash of {@code bytes}. */
  public static byte[] of(byte[] bytes) {
    return newDigest().digest(bytes);
  }

  /** A digest without input. */
  public static MessageDigest newDigest() {
    return copy(EMPTY);
  }

  static MessageDigest copy(MessageDigest digest) {
    try {
      return (MessageDigest) digest.clone();
    } catch (CloneNotSupportedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }

  /** Writes {@code hash} in lower-case hexadecimal digits to the end of {@code text}. */
  static byte[] endWithHex(byte[] text, byte[] hash) {
    int start = text.length - 2 * hash.length;
    for (int i = 0; i < hash.length; i++) {
      text[start + 2 * i] = digit((hash[i] >> DIGIT_BITS) & 0xf);
      text[start + 2 * i + 1] = digit(hash[i] & 0xf);
    }
    return text;
  }

  /** Without a branch, so that the time does not depend on a signature's digits. */
  private static byte digit(int value) {
    return (byte) ('0' + value + (((9 - value) >> 31) & ('a' - '0' - 10)));
  }

  static byte[] hex(byte[] hash) {
    return endWithHex(new byte[2 * hash.length], hash);
  }
}
