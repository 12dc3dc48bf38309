package dev.partita.peer;

import io.netty.buffer.ByteBuf;

/**
 * A message on its way out: one frame if it is short, otherwise pieces with others between them.
 */
final class OutgoingMessage {
  private static final byte[] EMPTY = {};

  private final long number;
  private final byte[] head;
  private final Runnable whenWritten;
  private byte[] body;
  private int written;
  private boolean begun;
  private boolean dropped;

  /**
   * A message with a body.
   *
   * @param head what stands before the body in the first frame
   * @param whenWritten runs when the last piece is in the hands of the socket; not if it is dropped
   */
  OutgoingMessage(long number, byte[] head, byte[] body, Runnable whenWritten) {
    this.number = number;
    this.head = head;
    this.body = body;
    this.whenWritten = whenWritten;
  }

  /** A frame without a body. */
  OutgoingMessage(byte[] frame) {
    this(0, frame, EMPTY, () -> {});
  }

  boolean isShort() {
    return body.length <= Frames.PIECE_BYTES_MAX;
  }

  /**
   * What the rest of it takes in a buffer, at most {@link Frames#FRAME_BYTES_MAX} and its length.
   */
  int nextFrameBytesMax() {
    return Frames.LENGTH_BYTES
        + Frames.FRAME_BYTES_MAX
        - Frames.PIECE_BYTES_MAX
        + Math.min(body.length - written, Frames.PIECE_BYTES_MAX);
  }

  boolean isBegun() {
    return begun;
  }

  boolean isDropped() {
    return dropped;
  }

  /** Lets go of the body. What is not written yet never will be. */
  void drop() {
    dropped = true;
    body = EMPTY;
  }

  /** Writes the next frame; returns whether it was the last. */
  boolean writeFrame(ByteBuf out) {
    byte[] before = begun ? Frames.more(number) : head;
    begun = true;
    int length = Math.min(body.length - written, Frames.PIECE_BYTES_MAX);
    out.writeInt(before.length + length).writeBytes(before).writeBytes(body, written, length);
    written += length;
    if (written < body.length) {
      return false;
    }
    whenWritten.run();
    return true;
  }
}
