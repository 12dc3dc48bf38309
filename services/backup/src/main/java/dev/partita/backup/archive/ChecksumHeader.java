package dev.partita.backup.archive;

import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStoreException;
import java.io.IOException;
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

  /** Whether a stored object starts with a {@link #header}. It reads only that line. */
  public static boolean isStored(ObjectStore store, String key, byte[] header) throws IOException {
    try {
      return Arrays.equals(header, store.read(key, 0, header.length));
    } catch (PermanentFailure damaged) {
      return false;
    } catch (ObjectStoreException failed) {
      if (failed.reason() != ObjectStoreException.Reason.NO_SUCH_KEY) {
        var _ = failed.keyProblemOrThrow();
      }
      return false;
    }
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

  /** The first line of the object for {@code body}. */
  public byte[] header(byte[] body) {
    CRC32C checksum = new CRC32C();
    checksum.update(body);
    return (format + " " + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n")
        .getBytes(StandardCharsets.US_ASCII);
  }
}
