package dev.partita.engine.membership;

/**
 * How many replicas, or leaderships, each node should have: the mean, give or take a tenth. {@link
 * PlacementPlan} brings counts into this range and the balancer never takes them further out, so
 * neither undoes the other's work.
 */
record CountRange(int low, int high) {
  private static final int SLACK_DIVISOR = 10;

  /** The range for {@code total} over {@code nodes}. */
  static CountRange of(int total, int nodes) {
    int mean = total / Math.max(1, nodes);
    int slack = mean / SLACK_DIVISOR;
    return new CountRange(mean - slack, Math.ceilDiv(total, Math.max(1, nodes)) + slack);
  }

  /**
   * Below zero if moving one from a node that has {@code from} to one that has {@code to} brings
   * the counts nearer to the range, above zero if it takes them further out.
   */
  long change(int from, int to) {
    return cost(from - 1) + cost(to + 1) - cost(from) - cost(to);
  }

  private long cost(int count) {
    long outside = Math.max(0, Math.max(low - count, count - high));
    return outside * outside;
  }
}
