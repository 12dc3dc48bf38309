package dev.partita.peer;

/** Bytes came that no node of Partita sends. The connection ends. */
final class BrokenFrameException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * As below.
   *
   * @param what is wrong with them, in two or three words
   */
  BrokenFrameException(String what) {
    super(what, null, false, false);
  }

  /** Throws unless {@code holds}. */
  static void check(boolean holds, String what) {
    if (!holds) {
      throw new BrokenFrameException(what);
    }
  }
}
