package dev.partita.peer;

import dev.partita.base.Transport.Reason;
import dev.partita.base.Transport.Request;
import java.nio.ByteBuffer;

/**
 * Writes frames, or what stands before the bytes of a message in its first one. Numbers are
 * big-endian.
 */
final class Frames {
  /** Before each frame: how many bytes follow. */
  static final int LENGTH_BYTES = 4;

  /** A message goes in pieces of so many bytes, and others may go between them. */
  static final int PIECE_BYTES_MAX = 32 << 10;

  /** The longest frame: a piece, and what stands before it. */
  static final int FRAME_BYTES_MAX = PIECE_BYTES_MAX + 32;

  private static final int NUMBER_HEAD_BYTES = 1 + Long.BYTES;

  private Frames() {}

  static byte[] request(long number, Request request) {
    return ByteBuffer.allocate(NUMBER_HEAD_BYTES + Short.BYTES + 3 * Integer.BYTES)
        .put(FrameType.REQUEST)
        .putLong(number)
        .putShort((short) request.kind())
        .putInt(request.answerBytesMax())
        .putInt(request.timeoutMillis())
        .putInt(request.body().length)
        .array();
  }

  static byte[] answer(long number, int length) {
    return ByteBuffer.allocate(NUMBER_HEAD_BYTES + Integer.BYTES)
        .put(FrameType.ANSWER)
        .putLong(number)
        .putInt(length)
        .array();
  }

  static byte[] more(long number) {
    return ofNumber(FrameType.MORE, number).array();
  }

  static byte[] abandoned(long number) {
    return ofNumber(FrameType.ABANDONED, number).array();
  }

  private static ByteBuffer ofNumber(byte type, long number) {
    return ByteBuffer.allocate(NUMBER_HEAD_BYTES).put(type).putLong(number);
  }

  /**
   * There is no answer.
   *
   * @param type {@link FrameType#NOT_RECEIVED} or {@link FrameType#NO_ANSWER}
   */
  static byte[] failure(byte type, long number, Reason reason) {
    return ByteBuffer.allocate(NUMBER_HEAD_BYTES + 1)
        .put(type)
        .putLong(number)
        .put(code(reason))
        .array();
  }

  static byte[] ping(long senderNanos) {
    return ofNumber(FrameType.PING, senderNanos).array();
  }

  static byte[] pong(long senderNanos, long wallMillis) {
    return ByteBuffer.allocate(NUMBER_HEAD_BYTES + Long.BYTES)
        .put(FrameType.PONG)
        .putLong(senderNanos)
        .putLong(wallMillis)
        .array();
  }

  static byte[] closing() {
    return new byte[] {FrameType.CLOSING};
  }

  private static byte code(Reason reason) {
    return switch (reason) {
      case BUSY -> 1;
      case NO_RECEIVER -> 2;
      case FAILED -> 3;
      case CLOSED -> 4;
      case NO_CONNECTION -> 5; // Only between regions.
      case UNKNOWN_NODE, TIMEOUT ->
          throw new IllegalArgumentException("Only the sender of a request finds " + reason);
    };
  }

  static Reason reason(byte code) {
    return switch (code) {
      case 1 -> Reason.BUSY;
      case 2 -> Reason.NO_RECEIVER;
      case 3 -> Reason.FAILED;
      case 4 -> Reason.CLOSED;
      case 5 -> Reason.NO_CONNECTION;
      default -> throw new BrokenFrameException("reason " + code);
    };
  }
}
