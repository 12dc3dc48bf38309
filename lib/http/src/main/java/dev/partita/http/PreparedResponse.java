package dev.partita.http;

import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A response and its body in the form to send.
 *
 * @param checksum the CRC-32 of the body, or {@link #NO_CHECKSUM} if it is still to be computed
 */
record PreparedResponse(
    HttpResponse response,
    byte[] bytes,
    int offset,
    int length,
    @Nullable ContentCoding coding,
    long checksum) {
  static final long NO_CHECKSUM = -1;

  /** Compresses the body with {@code coding}, unless that is null or the result is not shorter. */
  static PreparedResponse of(HttpResponse response, @Nullable ContentCoding coding) {
    byte[] bytes =
        coding == null
            ? null
            : coding.compress(response.body(), response.offset(), response.length());
    return bytes == null
        ? new PreparedResponse(
            response, response.body(), response.offset(), response.length(), null, NO_CHECKSUM)
        : new PreparedResponse(response, bytes, 0, bytes.length, coding, NO_CHECKSUM);
  }

  /** The same response with its checksum. */
  PreparedResponse withChecksum() {
    CRC32 sum = new CRC32();
    sum.update(bytes, offset, length);
    return new PreparedResponse(response, bytes, offset, length, coding, sum.getValue());
  }
}
