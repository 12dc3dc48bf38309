package dev.partita.engine.balance;

import dev.partita.engine.balance.Imbalance.Severity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides what the balancer does. Both functions are pure: the same input gives the same result.
 *
 * <p>Under a steady load it comes to rest, because each step improves one of these and worsens none
 * before it: the groups that drain, the size of groups, their load, the load of nodes, and their
 * size. Changes of placements also respect the counts that the placement plan keeps.
 */
final class Planner {
  private Planner() {}

  /** What is out of balance now. */
  static Map<Imbalance, Severity> imbalances(ClusterLoad cluster, BalanceSettings settings) {
    Draft draft = new Draft(cluster, settings);
    Map<Imbalance, Severity> found = new HashMap<>();
    new GroupSizes(draft).findImbalances(found);
    for (Dimension dimension : Dimension.values()) {
      NodeSpread.findImbalances(draft, dimension, found);
    }
    return found;
  }

  /**
   * One round of steps, the most urgent first. No group takes part in two of them.
   *
   * @param due the imbalances to act on
   */
  static List<Step> plan(ClusterLoad cluster, BalanceSettings settings, Set<Imbalance> due) {
    Draft draft = new Draft(cluster, settings);
    GroupSizes groups = new GroupSizes(draft);
    if (due.contains(Imbalance.SURPLUS)) {
      groups.retireSurplus();
    }
    new NodeSpread(draft, Dimension.LOAD, due).propose();
    groups.emptyDraining();
    groups.relieveOverfull(Dimension.LOAD, due);
    groups.relieveOverfull(Dimension.BYTES, due);
    new NodeSpread(draft, Dimension.BYTES, due).propose();
    return List.copyOf(draft.steps);
  }
}
