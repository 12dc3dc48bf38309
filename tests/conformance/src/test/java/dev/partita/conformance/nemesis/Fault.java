package dev.partita.conformance.nemesis;

import java.io.IOException;
import java.util.random.RandomGenerator;

/** A way to harm a cluster. */
interface Fault {
  /** Ends what a fault has done. */
  @FunctionalInterface
  interface Cure {
    /**
     * Does the next step, without waiting for anything that needs other nodes.
     *
     * @return whether the cluster is healed; otherwise this must be called again
     */
    boolean step();
  }

  /**
   * Harms the cluster.
   *
   * @param node the victim, which nothing else harms now; 0 for the first
   */
  Cure strike(int node, RandomGenerator random) throws IOException;
}
