package dev.partita.model;

import dev.partita.base.InvariantBrokenException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes several key values as one byte string whose unsigned order is the order of the values,
 * compared from the first to the last. Each value marks its own end, so more bytes may follow. Used
 * for the keys of indexes; the format never changes.
 *
 * <p>A number has its ordered form. Strings and binaries are written as their bytes, with {@code
 * 00} replaced by {@code 00 FF}, and end in {@code 00 01}, so that a value comes before all longer
 * values that begin with it.
 *
 * <p>Source: the tuple layer of FoundationDB uses the same escape.
 */
public final class KeyTuple {
  private static final int ESCAPED = 0xFF;
  private static final int END = 0x01;

  private KeyTuple() {}

  /** Encodes {@code values}, whose types must be allowed in keys. */
  public static byte[] encode(List<AttributeValue> values) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (AttributeValue value : values) {
      byte[] encoded = KeyEncoding.encode(value);
      if (value.type() == AttributeType.N) {
        out.write(encoded, 0, encoded.length);
      } else {
        escape(out, encoded);
        out.write(0);
        out.write(END);
      }
    }
    return out.toByteArray();
  }

  /**
   * The common beginning of all tuples that start with {@code values} and whose next value is a
   * string or binary that begins with {@code prefix}.
   */
  public static byte[] encodePrefix(List<AttributeValue> values, AttributeValue prefix) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byte[] before = encode(values);
    out.write(before, 0, before.length);
    escape(out, KeyEncoding.encode(prefix));
    return out.toByteArray();
  }

  /**
   * The end of a tuple of values of these types that begins at {@code offset}.
   *
   * @throws dev.partita.base.InvariantBrokenException if there is no such tuple
   */
  public static int end(List<AttributeType> types, byte[] source, int offset) {
    int position = offset;
    for (AttributeType type : types) {
      position +=
          type == AttributeType.N
              ? DecimalNumber.orderedLength(source, position, source.length)
              : escapedLength(source, position);
    }
    return position;
  }

  /**
   * The values of a tuple that begins at {@code offset}.
   *
   * @throws dev.partita.base.InvariantBrokenException if there is no such tuple
   */
  public static List<AttributeValue> decode(List<AttributeType> types, byte[] source, int offset) {
    List<AttributeValue> values = new ArrayList<>();
    int position = offset;
    for (AttributeType type : types) {
      int end = end(List.of(type), source, position);
      byte[] encoded =
          type == AttributeType.N
              ? Arrays.copyOfRange(source, position, end)
              : unescape(source, position, end - 2);
      values.add(KeyEncoding.decode(type, encoded, 0, encoded.length));
      position = end;
    }
    return values;
  }

  private static byte[] unescape(byte[] source, int offset, int end) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int position = offset; position < end; position++) {
      out.write(source[position]);
      if (source[position] == 0) {
        position++;
      }
    }
    return out.toByteArray();
  }

  private static int escapedLength(byte[] source, int offset) {
    for (int position = offset; position + 1 < source.length; position++) {
      if (source[position] == 0) {
        position++;
        if (source[position] == END) {
          return position + 1 - offset;
        }
      }
    }
    throw new InvariantBrokenException("Stored key tuple has no end");
  }

  private static void escape(ByteArrayOutputStream out, byte[] bytes) {
    for (byte value : bytes) {
      out.write(value);
      if (value == 0) {
        out.write(ESCAPED);
      }
    }
  }
}
