package dev.partita.engine.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the balancer would do next if the present imbalance lasted.
 *
 * @param waitingFor why it cannot plan now, such as a node that does not report; otherwise null
 * @param steps one round: each group takes part in at most one step. Empty if all is balanced
 */
public record Proposal(@Nullable String waitingFor, List<Step> steps) {
  /** Makes the list immutable. */
  public Proposal {
    steps = List.copyOf(steps);
  }
}
