package dev.partita.base.signature;

import java.security.MessageDigest;

/**
 * HMAC-SHA256 (RFC 2104) with one key. Unlike the JDK's, it hashes the two padded keys only once,
 * which saves two of the six blocks of a signature. Immutable and thread-safe.
 */
public final class Hmac {
  private static final int BLOCK_BYTES = 64;
  private static final int INNER_PAD = 0x36;
  private static final int OUTER_PAD = 0x5c;

  private final MessageDigest inner;
  private final MessageDigest outer;

  /** Prepares {@code key}, which may have any length. */
  public Hmac(byte[] key) {
    byte[] fitting = key.length > BLOCK_BYTES ? Sha256.of(key) : key;
    inner = padded(fitting, INNER_PAD);
    outer = padded(fitting, OUTER_PAD);
  }

  private static MessageDigest padded(byte[] key, int pad) {
    byte[] block = new byte[BLOCK_BYTES];
    for (int i = 0; i < block.length; i++) {
      block[i] = (byte) (i < key.length ? key[i] ^ pad : pad);
    }
    MessageDigest digest = Sha256.newDigest();
    digest.update(block);
    return digest;
  }

  /** The HMAC of {@code message}. */
  public byte[] of(byte[] message) {
    return Sha256.copy(outer).digest(Sha256.copy(inner).digest(message));
  }
}
