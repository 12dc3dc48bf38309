package dev.partita.engine.membership;

/**
 * How many replicas, or leaderships, each node should have: its share, give or take a tenth. {@link
 * PlacementPlan} brings counts into this range and the balancer never takes them further out, so
 * neither undoes the other's work.
 */
record CountRange(int low, int high) {
  private static final int SLACK_DIVISOR = 10;

  /** The range for {@code total} over {@code nodes}. */
  static CountRange of(int total, int nodes) {
    return of(total, nodes, /* share= */ 1);
  }

  /** The same for a node with {@code share} times the mean. */
  static CountRange of(int total, int nodes, double share) {
    double due = share * total / Math.max(1, nodes);
    int slack = (int) due / SLACK_DIVISOR;
    return new CountRange((int) due - slack, (int) Math.ceil(due) + slack);
  }

  /**
   * Below zero if moving one from a node that has {@code from} to one that has {@code to} brings
   * the counts nearer to the range, above zero if it takes them further out.
   */
  long change(int from, int to) {
    return step(from, -1) + step(to, 1);
  }

  /** One node's part of a {@link #change}. */
  long step(int count, int more) {
    return cost(count + more) - cost(count);
  }

  private long cost(int count) {
    long outside = Math.max(0, Math.max(low - count, count - high));
    return outside * outside;
  }
}
