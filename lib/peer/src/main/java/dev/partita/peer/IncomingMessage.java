package dev.partita.peer;

import io.netty.buffer.ByteBuf;

/** A body of which the pieces arrive. */
final class IncomingMessage {
  private final byte[] body;
  private int filled;

  IncomingMessage(int length) {
    this.body = new byte[length];
  }

  /** Adds all that is in {@code piece}; returns whether the body is complete. */
  boolean add(ByteBuf piece) {
    int length = piece.readableBytes();
    BrokenFrameException.check(length <= body.length - filled, "a message longer than it says");
    BrokenFrameException.check(length > 0 || body.length == 0, "an empty piece");
    piece.readBytes(body, filled, length);
    filled += length;
    return filled == body.length;
  }

  byte[] body() {
    return body;
  }
}
