package dev.partita.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for their turn on one connection. Only as much is handed to the socket as
 * it takes soon, so what waits can still be dropped, and a short message overtakes long ones: short
 * messages and pieces of long ones take turns by bytes. Belongs to the event loop.
 */
final class Output {
  private static final int BUFFER_BYTES_MAX = 64 << 10;

  private final Channel channel;
  private final ArrayDeque<OutgoingMessage> shortOnes = new ArrayDeque<>();
  private final ArrayDeque<OutgoingMessage> longOnes = new ArrayDeque<>();

  /** Bytes of short messages since the last piece of a long one. */
  private int shortBytes;

  private boolean writing;

  Output(Channel channel) {
    this.channel = channel;
  }

  /** Puts a message behind the others of its size; {@link #write} sends it. */
  void add(OutgoingMessage message) {
    (message.isShort() ? shortOnes : longOnes).add(message);
  }

  boolean isEmpty() {
    return shortOnes.isEmpty() && longOnes.isEmpty();
  }

  /** Hands the socket as much as it takes now. */
  void write() {
    if (writing) {
      return; // the socket made room while it was being written to; the loop below sees that
    }
    writing = true;
    try {
      OutgoingMessage first = next();
      while (first != null && channel.isWritable()) {
        ByteBuf buffer = channel.alloc().ioBuffer(sizeOfNextBuffer());
        fill(buffer, first);
        var _ = channel.writeAndFlush(buffer);
        first = next();
      }
    } finally {
      writing = false;
    }
  }

  /** An estimate; a buffer grows if need be. */
  private int sizeOfNextBuffer() {
    int bytes = 0;
    for (OutgoingMessage message : shortOnes) {
      bytes += message.nextFrameBytesMax();
      if (bytes >= BUFFER_BYTES_MAX) {
        return BUFFER_BYTES_MAX;
      }
    }
    return longOnes.isEmpty() ? bytes : BUFFER_BYTES_MAX;
  }

  private void fill(ByteBuf buffer, OutgoingMessage first) {
    OutgoingMessage message = first;
    while (message != null
        && buffer.readableBytes() + message.nextFrameBytesMax() <= BUFFER_BYTES_MAX) {
      int before = buffer.readableBytes();
      boolean isShort = message.isShort();
      ArrayDeque<OutgoingMessage> turn = isShort ? shortOnes : longOnes;
      turn.remove();
      if (!message.writeFrame(buffer)) {
        turn.add(message);
      }
      shortBytes = isShort ? shortBytes + buffer.readableBytes() - before : 0;
      message = next();
    }
  }

  /** The message whose turn it is; null if there is none. */
  private @Nullable OutgoingMessage next() {
    dropFirst(shortOnes);
    dropFirst(longOnes);
    boolean isTurnOfLong = shortOnes.isEmpty() || shortBytes >= Frames.PIECE_BYTES_MAX;
    return isTurnOfLong && !longOnes.isEmpty() ? longOnes.peek() : shortOnes.peek();
  }

  private static void dropFirst(ArrayDeque<OutgoingMessage> messages) {
    while (!messages.isEmpty() && messages.element().isDropped()) {
      messages.remove();
    }
  }
}
