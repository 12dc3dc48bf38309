package dev.partita.engine.balance;

import java.util.Locale;

/**
 * What the balancer does.
 *
 * @param detail the reason, for operators; may be empty
 */
public record BalanceStatus(State state, String detail) {

  /** The states of the balancer. */
  public enum State {
    /** An operator has paused it. */
    PAUSED,
    /** It cannot plan, or has nothing to do outside the degraded part of the cluster. */
    WAITING,
    /** It has found an imbalance that has not lasted long enough. */
    OBSERVING,
    /** Steps are under way. */
    BALANCING,
    /** No step would improve the balance. */
    BALANCED;

    /** Its name in reports. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
