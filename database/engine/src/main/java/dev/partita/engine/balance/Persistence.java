package dev.partita.engine.balance;

import dev.partita.base.NodeId;
import dev.partita.engine.balance.Imbalance.Severity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets the planner act only on imbalances that have lasted. One is due once it has been severe
 * without interruption, and stays due while it is at least mild and there are steps to take. Time
 * does not count while no step would help, so a hot key does not make noise a reason to act. Not
 * thread-safe.
 */
final class Persistence {
  private final BalanceSettings settings;
  private final long afterMillis;
  private final Map<Imbalance, Long> severeSince = new HashMap<>();
  private final Set<Imbalance> due = new HashSet<>();
  private long seenMillis;
  private @Nullable NodeId withoutSpace;
  private @Nullable String oversize;

  Persistence(BalanceSettings settings) {
    this.settings = settings;
    // The mean of the samples shows a spike for that much longer than it lasted.
    this.afterMillis = settings.after().toMillis() + LoadHistory.TRIMMED * settings.periodMillis();
  }

  /** The steps to take now. To be called in every round. */
  List<Step> next(ClusterLoad cluster, long nowMillis) {
    Planner planner = new Planner(cluster, settings);
    see(planner.imbalances(), nowMillis);
    List<Step> steps = planner.plan(due);
    if (steps.isEmpty()
        && cluster.includedGroups().allMatch(group -> group.isMeasured() && !group.isBusy())) {
      severeSince.keySet().removeAll(due);
      due.clear();
      if (isObserving() && planner.plan(severeSince.keySet()).isEmpty()) {
        severeSince.clear();
      }
    }
    withoutSpace = planner.withoutSpace();
    oversize = steps.isEmpty() ? planner.oversize() : null;
    return steps;
  }

  private void see(Map<Imbalance, Severity> present, long nowMillis) {
    if (nowMillis - seenMillis > afterMillis) {
      // Nobody knows what happened in between.
      severeSince.clear();
      due.clear();
    }
    seenMillis = nowMillis;
    due.retainAll(present.keySet());
    severeSince.keySet().removeIf(imbalance -> present.get(imbalance) != Severity.SEVERE);
    present.forEach((imbalance, severity) -> {
      if (severity == Severity.SEVERE
          && nowMillis - severeSince.computeIfAbsent(imbalance, _ -> nowMillis) >= afterMillis) {
        due.add(imbalance);
      }
    });
  }

  /** The steps that would be taken if every severe imbalance had lasted. Changes nothing. */
  List<Step> preview(ClusterLoad cluster) {
    Planner planner = new Planner(cluster, settings);
    Map<Imbalance, Severity> present = new HashMap<>(planner.imbalances());
    present
        .entrySet()
        .removeIf(one -> one.getValue() == Severity.MILD && !due.contains(one.getKey()));
    return planner.plan(present.keySet());
  }

  /** A node whose disk has ruled out a step of the last round; null if none has. */
  @Nullable NodeId withoutSpace() {
    return withoutSpace;
  }

  /** As {@link Planner#oversize}, if the last round had no steps. */
  @Nullable String oversize() {
    return oversize;
  }

  /** Whether a severe imbalance is not due yet. */
  boolean isObserving() {
    return !due.containsAll(severeSince.keySet());
  }
}
