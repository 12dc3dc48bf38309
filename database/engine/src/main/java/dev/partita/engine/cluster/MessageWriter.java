package dev.partita.engine.cluster;

import dev.partita.base.Bytes;
import dev.partita.model.Item;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Writes a message: format version (1 byte), CRC32C of all that follows (4 bytes), then its parts
 * one after another, as docs/internals/formats.md lists them. Numbers are unsigned base-128
 * varints, byte strings and lists begin with their length.
 */
final class MessageWriter {
  static final byte FORMAT_VERSION = 1;
  static final int HEAD_BYTES = 1 + Integer.BYTES;
  static final int BYTES_EXPECTED = 128;
  private static final int NUMBER_BYTES_MAX = 10;

  private byte[] bytes;
  private int length = HEAD_BYTES;

  MessageWriter() {
    this(BYTES_EXPECTED);
  }

  /** A writer of about {@code bytesExpected} bytes. */
  MessageWriter(int bytesExpected) {
    bytes = new byte[HEAD_BYTES + bytesExpected];
  }

  MessageWriter tag(int tag) {
    reserve(1);
    bytes[length++] = (byte) tag;
    return this;
  }

  MessageWriter flag(boolean flag) {
    return tag(flag ? 1 : 0);
  }

  /** Small numbers that are not negative take few bytes, negative ones ten. */
  MessageWriter number(long number) {
    reserve(NUMBER_BYTES_MAX);
    long rest = number;
    while ((rest & ~0x7FL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
    return this;
  }

  /** A number of which all 64 bits are random. */
  MessageWriter random(long number) {
    reserve(Long.BYTES);
    ByteBuffer.wrap(bytes).putLong(length, number);
    length += Long.BYTES;
    return this;
  }

  MessageWriter bytes(byte[] value) {
    number(value.length);
    reserve(value.length);
    System.arraycopy(value, 0, bytes, length, value.length);
    length += value.length;
    return this;
  }

  MessageWriter bytes(Bytes value) {
    return bytes(value.array());
  }

  MessageWriter text(String text) {
    return bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** An item as it is stored. */
  MessageWriter item(Item item) {
    return bytes(item.encoded());
  }

  <T> MessageWriter list(Collection<T> elements, Consumer<T> writer) {
    number(elements.size());
    elements.forEach(writer);
    return this;
  }

  private void reserve(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(length + more, bytes.length * 2));
    }
  }

  /** The whole message. */
  byte[] toMessage() {
    byte[] message = bytes.length == length ? bytes : Arrays.copyOf(bytes, length);
    message[0] = FORMAT_VERSION;
    ByteBuffer.wrap(message).putInt(1, checksum(message));
    return message;
  }

  static int checksum(byte[] message) {
    CRC32C checksum = new CRC32C();
    checksum.update(message, HEAD_BYTES, message.length - HEAD_BYTES);
    return (int) checksum.getValue();
  }
}
