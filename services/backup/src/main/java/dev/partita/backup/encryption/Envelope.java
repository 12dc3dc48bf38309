package dev.partita.backup.encryption;

import dev.partita.backup.job.PermanentFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted object: a header, then segments in AES-256-GCM whose nonce is their index. The AES
 * key derives from the header and the object's name. The salt in the header makes it unique to one
 * upload, so no nonce repeats, and a segment is valid only at its place in that upload. The salt
 * starts with the id of the writing database, which can thus be told without the key.
 */
final class Envelope {
  /** Small, because the JDK uses the AES instructions only after thousands of calls. */
  static final int SEGMENT_BYTES = 4 << 10;

  static final int TAG_BYTES = 16;

  /** No plain object starts with a byte above 127. */
  private static final byte[] MAGIC = {(byte) 0x89, 'P', 'R', 'T', 'E', 'N', 'C', 1};

  private static final int SALT_AT = MAGIC.length + Secret.ID_BYTES;
  private static final int LENGTH_AT = SALT_AT + Secret.BYTES;
  private static final int CHECKSUM_AT = LENGTH_AT + Integer.BYTES;
  static final int HEADER_BYTES = CHECKSUM_AT + Integer.BYTES;
  private static final int NONCE_BYTES = 12;

  private final String name;
  private final byte[] header;
  private final int length;

  private Envelope(String name, byte[] header) {
    this.name = name;
    this.header = header;
    this.length = ByteBuffer.wrap(header).getInt(LENGTH_AT);
  }

  /** Parses the first bytes of an object; null if it is not encrypted. */
  static @Nullable Envelope of(String name, byte[] start) throws PermanentFailure {
    byte[] header = Arrays.copyOf(start, HEADER_BYTES);
    if (!Arrays.equals(header, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      return null;
    }
    Envelope envelope = new Envelope(name, header);
    // Without the checksum, a damaged key id would look like a missing key.
    if (envelope.length < 0 || ByteBuffer.wrap(header).getInt(CHECKSUM_AT) != checksum(header)) {
      throw envelope.corrupt("its encryption header is damaged");
    }
    return envelope;
  }

  private static int checksum(byte[] header) {
    CRC32C checksum = new CRC32C();
    checksum.update(header, 0, CHECKSUM_AT);
    return (int) checksum.getValue();
  }

  String keyId() {
    return HexFormat.of().formatHex(header, MAGIC.length, MAGIC.length + Secret.ID_BYTES);
  }

  String writer() {
    return HexFormat.of().formatHex(header, SALT_AT, SALT_AT + Long.BYTES);
  }

  /** The length of the plain content. */
  int length() {
    return length;
  }

  /** The stored position of the segment with a plain offset. */
  static long position(long offset) {
    return HEADER_BYTES + offset / SEGMENT_BYTES * (SEGMENT_BYTES + TAG_BYTES);
  }

  /**
   * Encrypts an object. Its last segment is never full, and may be empty.
   *
   * @param writer the id of a database; null leaves the whole salt random
   */
  static byte[] encrypt(
      Secret key, @Nullable String writer, String name, byte[] content, int length) {
    byte[] header = new byte[HEADER_BYTES];
    ByteBuffer fields = ByteBuffer.wrap(header);
    fields
        .put(MAGIC)
        .put(HexFormat.of().parseHex(key.id()))
        .put(Secret.randomBytes())
        .putInt(length);
    if (writer != null) {
      fields.putLong(SALT_AT, HexFormat.fromHexDigitsToLong(writer));
    }
    fields.putInt(checksum(header));
    byte[] stored =
        Arrays.copyOf(
            header, Math.toIntExact(position(length) + length % SEGMENT_BYTES + TAG_BYTES));
    SecretKeySpec aes = new Envelope(name, header).objectKey(key);
    try {
      Cipher cipher = newCipher();
      for (int offset = 0; offset <= length; offset += SEGMENT_BYTES) {
        cipher.init(Cipher.ENCRYPT_MODE, aes, nonce(offset));
        cipher.doFinal(
            content,
            offset,
            Math.min(SEGMENT_BYTES, length - offset),
            stored,
            (int) position(offset));
      }
    } catch (GeneralSecurityException required) {
      throw new IllegalStateException(required);
    }
    return stored;
  }

  /**
   * Returns the plain bytes from {@code from} to before {@code to}, which is at most the length.
   * The segment of {@code to} is always verified, so even an empty result proves the length.
   *
   * @param stored the object from {@code storedAt} to the end of the segment of {@code to}
   */
  byte[] decrypt(Secret key, byte[] stored, long storedAt, int from, int to)
      throws PermanentFailure {
    int lastBytes = Math.min(SEGMENT_BYTES, length - to / SEGMENT_BYTES * SEGMENT_BYTES);
    if (storedAt + stored.length != position(to) + lastBytes + TAG_BYTES) {
      throw corrupt("it does not have its recorded length");
    }
    byte[] plain = new byte[to - from];
    byte[] segment = new byte[SEGMENT_BYTES];
    SecretKeySpec aes = objectKey(key);
    try {
      Cipher cipher = newCipher();
      for (int index = from / SEGMENT_BYTES; index <= to / SEGMENT_BYTES; index++) {
        int offset = index * SEGMENT_BYTES;
        int bytes = Math.min(SEGMENT_BYTES, length - offset);
        cipher.init(Cipher.DECRYPT_MODE, aes, nonce(offset));
        cipher.doFinal(stored, (int) (position(offset) - storedAt), bytes + TAG_BYTES, segment, 0);
        int first = Math.max(from, offset);
        System.arraycopy(
            segment, first - offset, plain, first - from, Math.min(to, offset + bytes) - first);
      }
    } catch (AEADBadTagException altered) {
      throw corrupt("authentication failed; it was altered or renamed");
    } catch (GeneralSecurityException required) {
      throw new IllegalStateException(required);
    }
    return plain;
  }

  private SecretKeySpec objectKey(Secret key) {
    return new SecretKeySpec(key.derive(header, name.getBytes(StandardCharsets.UTF_8)), "AES");
  }

  private static Cipher newCipher() throws GeneralSecurityException {
    return Cipher.getInstance("AES/GCM/NoPadding");
  }

  private static GCMParameterSpec nonce(int offset) {
    byte[] nonce = new byte[NONCE_BYTES];
    ByteBuffer.wrap(nonce).putInt(NONCE_BYTES - Integer.BYTES, offset / SEGMENT_BYTES);
    return new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce);
  }

  private PermanentFailure corrupt(String reason) {
    return new PermanentFailure("archive file " + name + " is corrupt: " + reason);
  }
}
