package dev.partita.engine.cluster;

import dev.partita.base.Bytes;
import dev.partita.base.InvariantBrokenException;
import dev.partita.model.Item;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads what {@link MessageWriter} wrote. */
final class MessageReader {
  private final byte[] message;
  private int position = MessageWriter.HEAD_BYTES;

  private MessageReader(byte[] message) {
    this.message = message;
  }

  /**
   * Reads a whole message.
   *
   * @throws MalformedMessageException if it is not what {@code content} reads
   */
  static <T> T read(byte[] message, Function<MessageReader, T> content) {
    if (message.length < MessageWriter.HEAD_BYTES) {
      throw new MalformedMessageException("a message is too short", null);
    }
    if (message[0] != MessageWriter.FORMAT_VERSION) {
      throw new MalformedMessageException("a message has unknown format " + message[0], null);
    }
    if (ByteBuffer.wrap(message).getInt(1) != MessageWriter.checksum(message)) {
      throw new MalformedMessageException("a message fails its checksum", null);
    }
    MessageReader reader = new MessageReader(message);
    try {
      T read = content.apply(reader);
      if (reader.position != message.length) {
        throw new IllegalArgumentException("bytes are left");
      }
      return read;
    } catch (IllegalArgumentException wrong) {
      throw new MalformedMessageException("a message is wrong: " + wrong.getMessage(), wrong);
    } catch (InvariantBrokenException wrong) {
      // As a cause, it would halt the node whose task receives the message.
      throw new MalformedMessageException("a message is wrong: " + wrong.getMessage(), null);
    }
  }

  int tag() {
    return Byte.toUnsignedInt(message[take(1)]);
  }

  boolean flag() {
    int tag = tag();
    if (tag > 1) {
      throw unknown(tag);
    }
    return tag == 1;
  }

  long number() {
    long number = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte part = message[take(1)];
      number |= (long) (part & 0x7F) << shift;
      if (part >= 0) {
        return number;
      }
    }
    throw new IllegalArgumentException("a number is too long");
  }

  /** A number that fits an int and is not negative. */
  int count() {
    long number = number();
    if (number < 0 || number > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("a count is " + number);
    }
    return (int) number;
  }

  long random() {
    return ByteBuffer.wrap(message).getLong(take(Long.BYTES));
  }

  byte[] bytes() {
    int length = count();
    int start = take(length);
    return Arrays.copyOfRange(message, start, start + length);
  }

  Bytes wrapped() {
    return Bytes.wrap(bytes());
  }

  String text() {
    int length = count();
    return new String(message, take(length), length, StandardCharsets.UTF_8);
  }

  /** An item of its own, which will be stored. */
  Item item() {
    return Item.ofEncoded(bytes());
  }

  /** An item that shares the bytes of the message, for an answer that is soon forgotten. */
  Item sharedItem(int size) {
    int length = count();
    return Item.ofEncoded(message, take(length), length, size);
  }

  /** The list grows with what is read: a wrong length takes no memory. */
  <T> List<T> list(Supplier<T> element) {
    int size = count();
    List<T> elements = new ArrayList<>();
    for (int index = 0; index < size; index++) {
      elements.add(element.get());
    }
    return elements;
  }

  /** Goes over {@code length} bytes and returns where they begin. */
  private int take(int length) {
    int start = position;
    if (length > message.length - start) {
      throw new IllegalArgumentException("it ends too early");
    }
    position = start + length;
    return start;
  }

  static IllegalArgumentException unknown(int tag) {
    return new IllegalArgumentException("unknown kind " + tag);
  }
}
