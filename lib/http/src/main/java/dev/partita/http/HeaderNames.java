package dev.partita.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches header names: clients send the same ones with each request, so they need not be created
 * and checked again. One instance for each event loop.
 */
public final class HeaderNames {
  /**
   * A name as it was sent.
   *
   * @param once a bit for this name if a request may contain it only once, otherwise 0
   */
  record HeaderName(AsciiString text, int once) {}

  /** The bit of the Host header. */
  static final int HOST = 1;

  /** Headers that decide how a request is handled. */
  private static final AsciiString[] ONCE = {
    HttpHeaderNames.HOST,
    HttpHeaderNames.ORIGIN,
    HttpHeaderNames.AUTHORIZATION,
    HttpHeaderNames.CONTENT_LENGTH,
    HttpHeaderNames.TRANSFER_ENCODING,
    AsciiString.cached("x-amz-date"),
    AsciiString.cached("x-amz-target")
  };

  private static final int SLOTS = 256;
  private static final int BYTES_MAX = 64;

  private final @Nullable HeaderName[] known = new HeaderName[SLOTS];

  HeaderNames() {}

  /** A name in the form that {@link HttpRequest#header} finds fastest, for callers that keep it. */
  public static CharSequence constant(String name) {
    return new AsciiString(name);
  }

  /** The name at this position of {@code line}; may be empty. */
  HeaderName find(byte[] line, int start, int length) {
    if (length == 0 || length > BYTES_MAX) {
      return named(new AsciiString(line, start, length, /* copy= */ true));
    }
    int end = start + length;
    int slot = (31 * (31 * length + line[start]) + line[end - 1]) & (SLOTS - 1);
    HeaderName found = known[slot];
    if (found == null
        || !Arrays.equals(found.text.array(), 0, found.text.length(), line, start, end)) {
      found = named(new AsciiString(line, start, length, /* copy= */ true));
      known[slot] = found;
    }
    return found;
  }

  private static HeaderName named(AsciiString text) {
    for (int i = 0; i < ONCE.length; i++) {
      if (ONCE[i].contentEqualsIgnoreCase(text)) {
        return new HeaderName(text, 1 << i);
      }
    }
    return new HeaderName(text, 0);
  }
}
