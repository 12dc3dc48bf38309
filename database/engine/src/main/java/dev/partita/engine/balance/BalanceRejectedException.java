package dev.partita.engine.balance;

/** The balancer cannot do what an operator asked. The message is a sentence for the operator. */
public final class BalanceRejectedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isNotLeader;

  BalanceRejectedException(String message, boolean isNotLeader) {
    super(message, null, false, false);
    this.isNotLeader = isNotLeader;
  }

  static BalanceRejectedException notLeader() {
    return new BalanceRejectedException(
        "this node does not lead the metadata group", /* isNotLeader= */ true);
  }

  /** Whether the request may be retried at the metadata leader. */
  public boolean isNotLeader() {
    return isNotLeader;
  }
}
