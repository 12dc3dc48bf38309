package dev.partita.engine.transaction;

import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.TokenClaim;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that is planned against the tables as they are.
 *
 * @param actions at least one, on different items
 * @param token null if the request brings none
 * @param formerLedgers the groups that the first item has left, and that may still have the token
 */
public record Transaction(
    List<PlannedAction> actions, @Nullable TokenClaim token, List<FormerLedger> formerLedgers) {
  /**
   * A group that held the first item.
   *
   * @param until when its tokens from that time have expired, in milliseconds since 1970
   */
  public record FormerLedger(ReplicationGroupId group, long until) {}

  /** A transaction whose first item has not moved. */
  public Transaction(List<PlannedAction> actions, @Nullable TokenClaim token) {
    this(actions, token, List.of());
  }

  /**
   * The group that decides, and keeps the token: that of the first item. A request that is repeated
   * has the same first item, and most transactions lie in one group.
   */
  ReplicationGroupId ledger() {
    return actions.getFirst().group();
  }

  long queuedBytes() {
    long bytes = 0;
    for (PlannedAction action : actions) {
      bytes += action.queuedBytes();
    }
    return bytes;
  }
}
