package dev.partita.engine.placement;

/** A group was not added, drained or kept. The message is a sentence for the operator. */
public final class GroupChangeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isNotLeader;

  GroupChangeException(String message) {
    this(message, /* isNotLeader= */ false);
  }

  private GroupChangeException(String message, boolean isNotLeader) {
    super(message);
    this.isNotLeader = isNotLeader;
  }

  static GroupChangeException notLeader() {
    return new GroupChangeException(
        "this node does not lead the metadata group", /* isNotLeader= */ true);
  }

  /** Whether the same request should be sent to the metadata leader. */
  public boolean isNotLeader() {
    return isNotLeader;
  }
}
