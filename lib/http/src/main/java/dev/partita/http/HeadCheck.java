package dev.partita.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpMessageDecoderResult;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import org.jspecify.annotations.Nullable;

/**
 * Finds request heads that Netty accepts although two programs might read them differently. A proxy
 * in front of the server could then disagree with it about where the next request begins, or check
 * another header than the server uses.
 *
 * <p>Belongs to one decoder, which passes each part of a head to it.
 */
final class HeadCheck {
  /** The line ends after the request line and after the whole head. */
  private static final int FRAME_BYTES = 4;

  /** The bytes of the head decoded so far, without preceding empty lines. */
  private int bytes;

  private int headers;

  /** The bits of the headers found so far that may occur only once. */
  private int seen;

  private int wordEnd;
  private @Nullable String fault;

  /** Where the head begins or continues in {@code input}, after any empty lines. */
  int startOf(ByteBuf input) {
    int start = input.readerIndex();
    if (bytes == 0) {
      while (start < input.writerIndex() && isLineEnd(input.getByte(start))) {
        start++;
      }
    }
    return start;
  }

  private static boolean isLineEnd(byte character) {
    return character == '\r' || character == '\n';
  }

  /** Counts decoded bytes of the head. */
  void decoded(int count) {
    bytes += count;
  }

  /** Checks the first word of the request line, which must be at its beginning. */
  void firstWord(int start, int length) {
    if (start > 0) {
      fault = "The request line must not begin with a space";
    }
    wordEnd = start + length;
  }

  /**
   * Checks a further word of the request line, which must follow the one before after one space.
   */
  void nextWord(byte[] line, int start, int length) {
    if (start != wordEnd + 1 || line[wordEnd] != ' ') {
      fault = "The words of the request line must be separated by one space";
    }
    wordEnd = start + length;
  }

  /** Checks the next header. */
  void header(HeaderNames.HeaderName name) {
    headers++;
    if ((seen & name.once()) != 0) {
      fault = "More than one header " + name.text();
    }
    seen |= name.once();
  }

  /** The error in the complete head, or null. Resets this object for the next head. */
  @Nullable String finish(HttpRequest request) {
    String found = fault;
    if (found == null
        && request.decoderResult() instanceof HttpMessageDecoderResult sizes
        // Every line ends in two bytes, so the remaining bytes show how many lines there were.
        && bytes - FRAME_BYTES - sizes.initialLineLength() - sizes.headerSize() != 2 * headers) {
      found = "A header must not continue on the next line";
    }
    if (found == null
        && (seen & HeaderNames.HOST) == 0
        && !request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
      found = "The header host is missing";
    }
    bytes = 0;
    headers = 0;
    seen = 0;
    fault = null;
    return found;
  }
}
