package dev.partita.protocol.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import dev.partita.base.Bytes;
import dev.partita.protocol.shape.Shape;
import java.io.IOException;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads the scalar at the parser's current token. Accepts and refuses the same values as AWS. */
final class Scalars {
  private static final String BASE64 =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

  private final JsonParser parser;
  private final boolean mayHoldSurrogates;

  Scalars(JsonParser parser, boolean mayHoldSurrogates) {
    this.parser = parser;
    this.mayHoldSurrogates = mayHoldSurrogates;
  }

  String string() throws IOException {
    if (!parser.hasToken(JsonToken.VALUE_STRING)) {
      throw JsonTypeErrors.scalar(parser.currentToken(), "String");
    }
    return checked(parser.getText());
  }

  /** Returns {@code text}; refuses half a surrogate pair, which UTF-8 cannot express. */
  String checked(String text) {
    if (mayHoldSurrogates && !Utf8Body.isPaired(text)) {
      throw JsonTypeErrors.malformed();
    }
    return text;
  }

  /** AWS accepts some strings as booleans too. */
  boolean bool() throws IOException {
    JsonToken token = parser.currentToken();
    if (token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE) {
      return token == JsonToken.VALUE_TRUE;
    }
    if (token != JsonToken.VALUE_STRING) {
      throw JsonTypeErrors.scalar(token, "Boolean");
    }
    return switch (parser.getText().toUpperCase(Locale.ROOT)) {
      case "TRUE", "1", "YES" -> true;
      case "FALSE", "0", "NO" -> false;
      default -> throw JsonTypeErrors.error("Unexpected token received from parser");
    };
  }

  /**
   * Integers of 64 bits are rounded down. For integers of 32 bits any number is accepted: fractions
   * are cut off, and numbers outside the range become the nearest valid one.
   *
   * <p>Source: ExtendDB's tests of Scan and ExecuteStatement, which run against AWS (2026-11).
   */
  Object number(Shape.Numeric.Kind kind) throws IOException {
    JsonToken token = parser.currentToken();
    if (token != JsonToken.VALUE_NUMBER_INT && token != JsonToken.VALUE_NUMBER_FLOAT) {
      throw JsonTypeErrors.scalar(token, kind.printed());
    }
    return switch (kind) {
      case DOUBLE, TIMESTAMP -> (Object) parser.getDoubleValue();
      case LONG -> whole(kind);
      case INTEGER -> (int) parser.getDoubleValue(); // a double represents every int exactly
    };
  }

  private long whole(Shape.Numeric.Kind kind) throws IOException {
    JsonToken token = parser.currentToken();
    if (token == JsonToken.VALUE_NUMBER_INT) {
      try {
        return parser.getLongValue();
      } catch (InputCoercionException outOfRange) {
        throw JsonTypeErrors.scalar(token, kind.printed());
      }
    }
    double floor = Math.floor(parser.getDoubleValue());
    if (!(Math.abs(floor) < Long.MAX_VALUE)) {
      throw JsonTypeErrors.scalar(token, kind.printed());
    }
    return (long) floor;
  }

  Bytes binary() throws IOException {
    if (!parser.hasToken(JsonToken.VALUE_STRING)) {
      throw JsonTypeErrors.blob(parser.currentToken());
    }
    String text = parser.getText();
    if (text.length() % 4 != 0) {
      return unpadded(text);
    }
    if (!hasCleanEnd(text)) {
      // The spelling mistake is AWS's.
      throw JsonTypeErrors.error("Invalid last non-pad Base64 character dectected");
    }
    Bytes decoded = decode(text);
    if (decoded == null) {
      throw JsonTypeErrors.malformed();
    }
    return decoded;
  }

  /**
   * AWS accepts base64 whose padding is missing or short. Source: dynoxide and ExtendDB, 2026-11.
   */
  private static Bytes unpadded(String text) {
    if (text.length() == 1) {
      throw JsonTypeErrors.error("Buffer is too short for base64 encoding");
    }
    String padded = text + "=".repeat(4 - text.length() % 4);
    Bytes decoded = hasCleanEnd(padded) ? decode(padded) : null;
    if (decoded == null) {
      throw JsonTypeErrors.error(
          "Base64 encoded length is expected a multiple of 4 bytes but found: " + text.length());
    }
    return decoded;
  }

  private static @Nullable Bytes decode(String text) {
    try {
      return Bytes.wrap(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }

  /** Whether the unused bits before the padding are zero. Java's decoder does not check them. */
  private static boolean hasCleanEnd(String text) {
    int end = text.length();
    if (text.endsWith("==")) {
      return end == 2 || (BASE64.indexOf(text.charAt(end - 3)) & 0xF) == 0;
    }
    return !text.endsWith("=") || (BASE64.indexOf(text.charAt(end - 2)) & 0x3) == 0;
  }
}
