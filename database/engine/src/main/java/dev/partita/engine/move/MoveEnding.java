package dev.partita.engine.move;

/**
 * How a move ended.
 *
 * @param reason why it was abandoned or cancelled, for users; empty if it was completed
 */
public record MoveEnding(MoveProgress move, Result result, String reason) {
  /** Only a completed move has changed the partition map. */
  public enum Result {
    COMPLETED,
    ABANDONED,
    CANCELLED
  }
}
