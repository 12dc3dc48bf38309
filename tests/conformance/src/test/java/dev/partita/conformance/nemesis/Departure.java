package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.partita.conformance.ServerCluster;

/**
 * A node leaves a cluster as an operator would have it leave: drained, stopped, removed. Then it
 * joins again with an empty directory, as a new one.
 */
final class Departure implements Fault.Cure {
  private enum Phase {
    REFUSAL,
    DRAIN,
    EMPTY,
    REMOVE,
    JOIN
  }

  private final ServerCluster cluster;
  private final Control control;
  private final int node;

  private final Fault.Cure join;
  private Phase phase = Phase.REFUSAL;

  /**
   * @param join makes a node that has ended and has no data whole again
   */
  Departure(ServerCluster cluster, Control control, int node, Fault.Cure join) {
    this.cluster = cluster;
    this.control = control;
    this.node = node;
    this.join = join;
  }

  @Override
  public boolean step() {
    switch (phase) {
      case REFUSAL -> {
        assertFalse(control.change("remove", node), "a node with replicas was removed");
        phase = Phase.DRAIN;
      }
      case DRAIN -> {
        if (control.change("drain", node)) {
          phase = Phase.EMPTY;
        }
      }
      case EMPTY -> {
        // It keeps that of the list of tables.
        if (control.replicas(node) == 1) {
          cluster.nodes().get(node).terminate();
          phase = Phase.REMOVE;
        }
      }
      case REMOVE -> {
        // The answer to an attempt before may have been lost.
        if (control.change("remove", node) || control.isRemoved(node)) {
          cluster.loseDisk(node);
          phase = Phase.JOIN;
        }
      }
      case JOIN -> {
        return join.step();
      }
    }
    return false;
  }
}
