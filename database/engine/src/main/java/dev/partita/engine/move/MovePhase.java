package dev.partita.engine.move;

/** What a move is doing. */
public enum MovePhase {
  /** The source's records are copied to the target. */
  COPYING,
  /** Records that changed meanwhile are copied. */
  CATCHING_UP,
  /** Writes wait while the last changes are copied and the source gives the range up. */
  SEALING,
  /** The target takes the range over. From here on the move cannot be cancelled. */
  ACTIVATING,
  /** The partition map is changed. */
  SWITCHING,
  /** The source deletes its copy. */
  CLEARING,
  /** The move has failed or was cancelled; the target deletes its copy. */
  ABANDONING
}
