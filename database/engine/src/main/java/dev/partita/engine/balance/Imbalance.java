package dev.partita.engine.balance;

/**
 * A reason to act, once it has lasted.
 *
 * @param subject the name of a node, the number of a group, or empty
 */
record Imbalance(Kind kind, Dimension dimension, String subject) {
  /** The cluster has more groups than it needs. */
  static final Imbalance SURPLUS = new Imbalance(Kind.SURPLUS, Dimension.BYTES, "");

  /** The cluster has fewer groups than its machines and the requested throughput call for. */
  static final Imbalance SHORTAGE = new Imbalance(Kind.SHORTAGE, Dimension.LOAD, "");

  enum Kind {
    NODE_HIGH,
    NODE_LOW,
    GROUP_HIGH,
    SURPLUS,
    SHORTAGE
  }

  /** A severe imbalance starts the balancer; a mild one only keeps it going. */
  enum Severity {
    MILD,
    SEVERE
  }
}
