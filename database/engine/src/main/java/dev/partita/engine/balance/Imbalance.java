package dev.partita.engine.balance;

/**
 * A reason to act, once it has lasted.
 *
 * @param subject the name of a node, the number of a group, or empty
 */
record Imbalance(Kind kind, Dimension dimension, String subject) {
  /** The cluster has more groups than it needs. */
  static final Imbalance SURPLUS = new Imbalance(Kind.SURPLUS, Dimension.BYTES, "");

  enum Kind {
    NODE_HIGH,
    NODE_LOW,
    GROUP_HIGH,
    SURPLUS
  }

  /** A severe imbalance starts the balancer; a mild one only keeps it going. */
  enum Severity {
    MILD,
    SEVERE
  }
}
