package dev.partita.engine.placement;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.PlacementPlan;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this node leads the metadata group: stores where the replicas of all groups should be, each
 * time nodes have come or gone.
 */
final class PlacementLoop implements Task {
  private static final Logger LOGGER = LoggerFactory.getLogger(PlacementLoop.class);

  private final TableCatalog catalog;
  private final Predicate<NodeId> isReachable;
  private final Predicate<ClusterNode> hasFullDisk;
  private final TaskContext context;
  private final Clock clock;
  private final long intervalMillis;
  private final long replaceAfterNanos;

  /** Since when each node has been out of reach, as far as this leadership has seen. */
  private final Map<NodeId, Long> missingSince = new HashMap<>();

  /** Needs no change while no node is away. Planning a large cluster every second would be slow. */
  private Membership settled = Membership.NONE;

  PlacementLoop(
      TableCatalog catalog,
      Predicate<NodeId> isReachable,
      Predicate<ClusterNode> hasFullDisk,
      TaskContext context,
      Clock clock,
      PlacementSettings settings) {
    this.catalog = catalog;
    this.isReachable = isReachable;
    this.hasFullDisk = hasFullDisk;
    this.context = context;
    this.clock = clock;
    this.intervalMillis = settings.interval().toMillis();
    this.replaceAfterNanos = settings.replaceAfter().toNanos();
  }

  @Override
  public long step() {
    look();
    return intervalMillis;
  }

  private void look() {
    Membership present = catalog.membership();
    if (catalog.groupCount() == 0 || present.members().isEmpty()) {
      return;
    }
    List<NodeId> away = away(present);
    if (present.equals(settled) && away.isEmpty()) {
      return;
    }
    Set<NodeId> full =
        present.members().stream()
            .filter(hasFullDisk)
            .map(ClusterNode::id)
            .collect(Collectors.toSet());
    Membership next = PlacementPlan.next(present, catalog.groupCount(), away, full);
    if (next.equals(present)) {
      settled = away.isEmpty() && full.isEmpty() ? present : Membership.NONE;
    } else {
      // The change goes to the current leadership, which may be a later one.
      catalog.changeMembership(
          latest ->
              context.isOver()
                  ? latest
                  : PlacementPlan.next(latest, catalog.groupCount(), away, full),
          _ -> {});
    }
  }

  private List<NodeId> away(Membership present) {
    long now = clock.monotonicNanos();
    for (ClusterNode node : present.members()) {
      if (isReachable.test(node.id())) {
        missingSince.remove(node.id());
      } else if (missingSince.putIfAbsent(node.id(), now) == null) {
        LOGGER.debug("node {} is out of reach", node.id());
      }
    }
    missingSince.keySet().retainAll(present.members().stream().map(ClusterNode::id).toList());
    return missingSince.entrySet().stream()
        .filter(missing -> now - missing.getValue() > replaceAfterNanos)
        .map(Map.Entry::getKey)
        .toList();
  }
}
