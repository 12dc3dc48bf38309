package dev.partita.engine.move;

/** A move cannot be started or cancelled. The message tells users why. */
public final class MoveRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isNotLeader;

  MoveRejectedException(String reason) {
    this(reason, false);
  }

  private MoveRejectedException(String reason, boolean isNotLeader) {
    super(reason);
    this.isNotLeader = isNotLeader;
  }

  static MoveRejectedException notLeader() {
    return new MoveRejectedException("this node does not lead the metadata group", true);
  }

  /** Whether the request should be retried on the metadata leader. */
  public boolean isNotLeader() {
    return isNotLeader;
  }
}
