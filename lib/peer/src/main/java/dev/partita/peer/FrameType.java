package dev.partita.peer;

/**
 * The first byte of each frame after its length. docs/internals/formats.md has them all with their
 * contents; what is here never changes its meaning.
 */
final class FrameType {
  /** First frame of who opens a connection. */
  static final byte HELLO = 1;

  /** Answer to it, of who accepts. */
  static final byte WELCOME = 2;

  /** The other answer: why there will be no conversation. */
  static final byte REFUSAL = 3;

  static final byte PING = 4;
  static final byte PONG = 5;

  /** A request, or its beginning. */
  static final byte REQUEST = 6;

  /** An answer, or its beginning. */
  static final byte ANSWER = 7;

  /** More of a request or of an answer. */
  static final byte MORE = 8;

  /**
   * Nobody waits for the answer to a request any more; if it has not come in full, it never will.
   */
  static final byte ABANDONED = 9;

  /** No receiver has seen a request. */
  static final byte NOT_RECEIVED = 10;

  /** A receiver has seen a request, but there is no answer. */
  static final byte NO_ANSWER = 11;

  /** No further request is taken; those that came are answered. */
  static final byte CLOSING = 12;

  private FrameType() {}
}
