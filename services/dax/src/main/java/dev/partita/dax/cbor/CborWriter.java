package dev.partita.dax.cbor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes values in their shortest form to an array that grows. */
public final class CborWriter {
  private byte[] bytes = new byte[64];
  private int size;

  /** The number of bytes written. */
  public int size() {
    return size;
  }

  /** A copy of what was written. */
  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  private void ensure(int more) {
    if (more > bytes.length - size) {
      bytes = Arrays.copyOf(bytes, Math.max(size + more + 16, size + size / 2));
    }
  }

  /** Writes one byte. */
  public CborWriter raw(int value) {
    ensure(1);
    bytes[size++] = (byte) value;
    return this;
  }

  /** Writes bytes that are already encoded. */
  public CborWriter raw(byte[] encoded) {
    return raw(encoded, 0, encoded.length);
  }

  /** Writes a range of bytes that are already encoded. */
  public CborWriter raw(byte[] encoded, int start, int end) {
    ensure(end - start);
    System.arraycopy(encoded, start, bytes, size, end - start);
    size += end - start;
    return this;
  }

  /** Writes a head. The argument is unsigned. */
  public CborWriter head(int type, long argument) {
    if (argument >= 0 && argument < 24) {
      return raw((type << 5) | (int) argument);
    }
    int bits = Long.SIZE - Long.numberOfLeadingZeros(argument);
    int power = bits <= 8 ? 0 : bits <= 16 ? 1 : bits <= 32 ? 2 : 3;
    return raw((type << 5) | (24 + power)).bigEndian(argument, 1 << power);
  }

  /** Writes the low {@code length} bytes of a value, without a head. */
  public CborWriter bigEndian(long value, int length) {
    for (int shift = 8 * (length - 1); shift >= 0; shift -= 8) {
      raw((int) (value >>> shift));
    }
    return this;
  }

  /** Writes an integer. */
  public CborWriter integer(long value) {
    return value < 0 ? head(Cbor.NEGATIVE, ~value) : head(Cbor.UNSIGNED, value);
  }

  /** Writes a 64-bit floating-point number. */
  public CborWriter floating(double value) {
    return raw(Cbor.FLOAT64).bigEndian(Double.doubleToLongBits(value), 8);
  }

  /** Writes a boolean. */
  public CborWriter bool(boolean value) {
    return raw(value ? Cbor.TRUE : Cbor.FALSE);
  }

  /** Writes null. */
  public CborWriter nil() {
    return raw(Cbor.NULL);
  }

  /** Writes text, or null. */
  public CborWriter text(@Nullable String value) {
    return value == null ? nil() : string(Cbor.TEXT, value.getBytes(UTF_8));
  }

  /** Writes a byte string. */
  public CborWriter bytes(byte[] value) {
    return string(Cbor.BYTES, value);
  }

  /** Writes a byte string that contains what another writer has written. */
  public CborWriter bytes(CborWriter content) {
    return head(Cbor.BYTES, content.size).raw(content.bytes, 0, content.size);
  }

  /** Writes a byte string or text with this content. */
  public CborWriter string(int type, byte[] content) {
    return head(type, content.length).raw(content);
  }

  /** Starts an array. */
  public CborWriter array(int length) {
    return head(Cbor.ARRAY, length);
  }

  /** Starts a map. */
  public CborWriter map(int entries) {
    return head(Cbor.MAP, entries);
  }

  /** Starts a map that lasts until {@link #end}. */
  public CborWriter openMap() {
    return raw(0xbf);
  }

  /** Ends a map of indefinite length. */
  public CborWriter end() {
    return raw(Cbor.BREAK);
  }

  /** Leaves room for a head whose argument is not known yet. See {@link #setHead}. */
  public int reserveHead() {
    raw(0);
    return size - 1;
  }

  /** Fills in a reserved head, and moves the bytes after it if it needs more room. */
  public void setHead(int position, int type, int argument) {
    if (argument < 24) {
      bytes[position] = (byte) ((type << 5) | argument);
      return;
    }
    byte[] head = new CborWriter().head(type, argument).toBytes();
    ensure(head.length);
    System.arraycopy(bytes, position + 1, bytes, position + head.length, size - position - 1);
    System.arraycopy(head, 0, bytes, position, head.length);
    size += head.length - 1;
  }
}
