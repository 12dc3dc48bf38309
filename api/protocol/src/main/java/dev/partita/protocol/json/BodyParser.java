package dev.partita.protocol.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.UTF8StreamJsonParser;
import com.fasterxml.jackson.core.sym.ByteQuadsCanonicalizer;
import dev.partita.model.DecimalNumber;
import org.jspecify.annotations.Nullable;

/**
 * Jackson's parser with a shortcut for numbers in lists. A vector has thousands, and each would
 * take four tokens.
 */
final class BodyParser extends UTF8StreamJsonParser {
  private static final byte[] NUMBER_START = "{\"N\":".getBytes(UTF_8);

  /** Longer numbers are left to the general path. */
  private static final int NUMBER_BYTES_MAX = 40;

  BodyParser(
      IOContext context,
      int features,
      ByteQuadsCanonicalizer names,
      byte[] body,
      int offset,
      int length) {
    super(
        context,
        features,
        /* in= */ null,
        /* codec= */ null,
        names,
        body,
        offset,
        offset + length,
        /* bytesPreProcessed= */ 0,
        /* bufferRecyclable= */ false);
  }

  /**
   * Reads the next element of the current array if it is {@code {"N":"-1.5"}} with a plain number,
   * and at most a space after the comma and the colon. Otherwise returns null and reads nothing.
   */
  @Nullable DecimalNumber nextNumberElement() {
    int at = _inputPtr;
    if (_parsingContext.hasCurrentIndex()) {
      if (!isAt(at, ',')) {
        return null;
      }
      at = afterSpace(at + 1);
    }
    for (byte expected : NUMBER_START) {
      if (!isAt(at++, expected)) {
        return null;
      }
    }
    at = afterSpace(at);
    if (!isAt(at, '"')) {
      return null;
    }
    int start = at + 1;
    int end = start;
    while (end < _inputEnd && end - start < NUMBER_BYTES_MAX && _inputBuffer[end] != '"') {
      end++;
    }
    DecimalNumber number =
        isAt(end, '"') && isAt(end + 1, '}')
            ? DecimalNumber.parsePlain(_inputBuffer, start, end)
            : null;
    if (number != null) {
      _inputPtr = end + 2;
      var _ = _parsingContext.expectComma(); // Counts the element.
    }
    return number;
  }

  private boolean isAt(int position, int expected) {
    return position < _inputEnd && _inputBuffer[position] == expected;
  }

  private int afterSpace(int position) {
    return isAt(position, ' ') ? position + 1 : position;
  }
}
