package dev.partita.backup.archive;

import dev.partita.backup.job.PermanentFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * The first line of a metadata object: its format, and the CRC-32C of the rest.
 *
 * @param format a name and a version, such as {@code partita-archive 1}
 */
public record ChecksumHeader(String format) {
  private static final int CHECKSUM_BYTES = " 12345678\n".length();

  /** The object to store for {@code body}. */
  public byte[] wrap(byte[] body) {
    byte[] header = header(body);
    return ByteBuffer.allocate(header.length + body.length).put(header).put(body).array();
  }

  /** The body of a stored object; fails with its key if it is corrupt. */
  public byte[] unwrap(String key, byte[] content) throws PermanentFailure {
    int length = Math.min(format.length() + CHECKSUM_BYTES, content.length);
    byte[] body = Arrays.copyOfRange(content, length, content.length);
    if (!Arrays.equals(header(body), Arrays.copyOf(content, length))) {
      throw ArchiveFiles.corrupt(key, "checksum mismatch, or the format of a later version");
    }
    return body;
  }

  private byte[] header(byte[] body) {
    CRC32C checksum = new CRC32C();
    checksum.update(body);
    return (format + " " + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n")
        .getBytes(StandardCharsets.US_ASCII);
  }
}
