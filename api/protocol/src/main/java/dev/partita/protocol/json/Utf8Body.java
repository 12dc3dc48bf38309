package dev.partita.protocol.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * Checks a body for invalid text that the JSON parser accepts: bytes that are not UTF-8 (overlong
 * forms, surrogates) and escaped surrogates without their other half. Neither could be stored and
 * returned unchanged.
 */
final class Utf8Body {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

  private static final long LOW_BITS = 0x0101_0101_0101_0101L;
  private static final long BACKSLASHES = 0x5C5C_5C5C_5C5C_5C5CL;

  private static final int PIECE_CHARACTERS = 4096;

  private Utf8Body() {}

  /** The result of the check. */
  enum Finding {
    /** Not UTF-8. */
    MALFORMED,
    /** UTF-8 without halves of surrogate pairs. */
    PLAIN,
    /** UTF-8 with escapes that may be halves of surrogate pairs. */
    ESCAPED_SURROGATES
  }

  /** Checks {@code body}, eight bytes at a time where only simple characters occur. */
  static Finding check(byte[] body) {
    int whole = body.length & -Long.BYTES;
    long seen = 0;
    long backslash = 0;
    for (int position = 0; position < whole; position += Long.BYTES) {
      long eight = (long) LONGS.get(body, position);
      seen |= eight;
      long difference = eight ^ BACKSLASHES;
      // If a byte of the difference is zero, subtracting borrows from its high bit.
      backslash |= (difference - LOW_BITS) & ~difference;
    }
    for (int position = whole; position < body.length; position++) {
      seen |= body[position] & 0x80;
      backslash |= body[position] == '\\' ? HIGH_BITS : 0;
    }
    if ((seen & HIGH_BITS) != 0 && !isUtf8(body)) {
      return Finding.MALFORMED;
    }
    return (backslash & HIGH_BITS) != 0 && hasEscapedSurrogate(body)
        ? Finding.ESCAPED_SURROGATES
        : Finding.PLAIN;
  }

  /** Decodes piece by piece, so that checking a large body needs little memory. */
  private static boolean isUtf8(byte[] body) {
    // An explicit decoder reports errors; the String constructor would replace them.
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer rest = ByteBuffer.wrap(body);
    CharBuffer piece = CharBuffer.allocate(Math.min(body.length, PIECE_CHARACTERS));
    CoderResult result;
    do {
      result = decoder.decode(rest, piece.clear(), /* endOfInput= */ true);
    } while (result.isOverflow());
    return result.isUnderflow();
  }

  private static boolean hasEscapedSurrogate(byte[] body) {
    for (int position = 0; position + 3 < body.length; position++) {
      if (body[position] == '\\'
          && body[position + 1] == 'u'
          && (body[position + 2] == 'd' || body[position + 2] == 'D')
          && body[position + 3] >= '8') {
        return true;
      }
    }
    return false;
  }

  /**
   * The length of the longest string in {@code body} if it is at least {@code min}, otherwise 0.
   * Skips most bytes. Treats any quote after a backslash as escaped, so a string may be
   * overestimated.
   */
  static int longString(byte[] body, int min) {
    int longest = 0;
    int start = 0;
    while (body.length - start >= min) {
      int quote = start + min - 1;
      while (quote >= start && !isQuote(body, quote)) {
        quote--;
      }
      if (quote >= start) {
        start = quote + 1;
        continue;
      }
      int end = start + min;
      while (end < body.length && !isQuote(body, end)) {
        end++;
      }
      longest = Math.max(longest, end - start);
      start = end + 1;
    }
    return longest;
  }

  private static boolean isQuote(byte[] body, int position) {
    return body[position] == '"' && (position == 0 || body[position - 1] != '\\');
  }

  /** Whether every surrogate in {@code text} has its other half. */
  static boolean isPaired(String text) {
    for (int index = 0; index < text.length(); index++) {
      char unit = text.charAt(index);
      if (Character.isHighSurrogate(unit)
          && index + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(index + 1))) {
        index++;
      } else if (Character.isSurrogate(unit)) {
        return false;
      }
    }
    return true;
  }
}
