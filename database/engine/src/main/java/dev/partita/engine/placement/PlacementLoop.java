package dev.partita.engine.placement;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.DiskUse;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import dev.partita.engine.membership.PlacementPlan;
import dev.partita.engine.metadata.BalancePause;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this node leads the metadata group: stores where the replicas of all groups should be, each
 * time nodes have come or gone. Before it has a replica copied, it asks all nodes about their
 * disks.
 */
final class PlacementLoop implements Task {
  private static final Logger LOGGER = LoggerFactory.getLogger(PlacementLoop.class);

  /** A node that has just joined reports its disk only when it has started. */
  private static final long SILENCE_NANOS_MAX = 30_000_000_000L;

  /** While disks hold the plan back, they are measured this often. */
  private static final long RECHECK_NANOS = 10_000_000_000L;

  private final TableCatalog catalog;
  private final Predicate<NodeId> isReachable;
  private final Predicate<ClusterNode> hasFullDisk;
  private final Supplier<CompletableFuture<DiskUse>> disks;
  private final TaskContext context;
  private final Clock clock;
  private final long intervalMillis;
  private final long replaceAfterNanos;

  /** Since when each node has been out of reach, as far as this leadership has seen. */
  private final Map<NodeId, Long> missingSince = new HashMap<>();

  /** Since when the plan has waited for the report of a node that is to get a replica. */
  private final Map<NodeId, Long> awaitedSince = new HashMap<>();

  /** Needs no change while no node is away. Planning a large cluster every second would be slow. */
  private Membership settled = Membership.NONE;

  private volatile @Nullable Shortage shortage;

  private record Input(Membership membership, Set<NodeId> away, Set<NodeId> full) {}

  private record Shortage(Input input, List<Integer> groups, long foundNanos) {}

  PlacementLoop(
      TableCatalog catalog,
      Predicate<NodeId> isReachable,
      Predicate<ClusterNode> hasFullDisk,
      Supplier<CompletableFuture<DiskUse>> disks,
      TaskContext context,
      Clock clock,
      PlacementSettings settings) {
    this.catalog = catalog;
    this.isReachable = isReachable;
    this.hasFullDisk = hasFullDisk;
    this.disks = disks;
    this.context = context;
    this.clock = clock;
    this.intervalMillis = settings.interval().toMillis();
    this.replaceAfterNanos = settings.replaceAfter().toNanos();
  }

  /** As {@link PlacementKeeper#groupsWithoutSpace}. Any thread. */
  @Nullable List<Integer> groupsWithoutSpace() {
    Shortage found = shortage;
    return found == null || !found.input.membership.nodes().equals(catalog.membership().nodes())
        ? null
        : found.groups;
  }

  @Override
  public long step() {
    Membership present = catalog.membership();
    if (catalog.groupCount() == 0 || present.members().isEmpty()) {
      return intervalMillis;
    }
    Set<NodeId> away = away(present);
    if (present.equals(settled) && away.isEmpty()) {
      return intervalMillis;
    }
    Set<NodeId> full =
        present.members().stream()
            .filter(hasFullDisk)
            .map(ClusterNode::id)
            .collect(Collectors.toSet());
    Input input = new Input(present, away, full);
    Shortage known = shortage;
    if (known != null
        && known.input.equals(input)
        && clock.monotonicNanos() - known.foundNanos < RECHECK_NANOS) {
      return intervalMillis;
    }
    // Disks only rule placements out, so a plan that copies nothing needs no sizes.
    Membership next = plan(present, input, DiskUse.NONE);
    settled = next.equals(present) && away.isEmpty() && full.isEmpty() ? present : Membership.NONE;
    Set<NodeId> receivers = receivers(present, next);
    if (!receivers.isEmpty()) {
      return context.await(
          disks.get(),
          use -> {
            if (!awaitsReport(receivers, use)) {
              place(input, use);
            }
            return intervalMillis;
          });
    }
    shortage = null;
    awaitedSince.clear();
    if (!next.equals(present)) {
      store(latest -> latest.equals(present) ? next : latest);
    }
    return intervalMillis;
  }

  private Membership plan(Membership from, Input input, DiskUse use) {
    // New shares can move most replicas, which a pause postpones.
    DiskUse counted = BalancePause.isSet(catalog) ? use.withoutTotals() : use;
    return PlacementPlan.next(from, catalog.groupCount(), input.away, input.full, counted);
  }

  /** Without a silent node, the plan might use another zone, and copy the replica again later. */
  private boolean awaitsReport(Set<NodeId> receivers, DiskUse use) {
    long now = clock.monotonicNanos();
    List<NodeId> awaited = receivers.stream().filter(use.silent()::contains).toList();
    awaitedSince.keySet().retainAll(awaited);
    awaited.forEach(node -> awaitedSince.putIfAbsent(node, now));
    return awaitedSince.values().stream().anyMatch(since -> now - since < SILENCE_NANOS_MAX);
  }

  private void place(Input input, DiskUse use) {
    Membership present = input.membership;
    Membership next = plan(present, input, use);
    if (next.equals(present)) {
      List<Integer> groups = PlacementPlan.incomplete(present, catalog.groupCount(), input.away);
      Shortage before = shortage;
      if (!groups.isEmpty() && (before == null || !before.groups.equals(groups))) {
        LOGGER.warn("no suitable node has disk space for a replica of the groups {}", groups);
      }
      shortage = new Shortage(input, groups, clock.monotonicNanos());
    } else {
      shortage = null;
      // Nothing is known about the disk of a node that has joined meanwhile.
      store(latest -> latest.nodes().equals(present.nodes()) ? plan(latest, input, use) : latest);
    }
  }

  private void store(UnaryOperator<Membership> change) {
    // The change goes to the current leadership, which may be a later one.
    catalog.changeMembership(latest -> context.isOver() ? latest : change.apply(latest), _ -> {});
  }

  /** The nodes that get a replica of a data group. */
  private static Set<NodeId> receivers(Membership present, Membership next) {
    Set<NodeId> receivers = new HashSet<>();
    next.placements()
        .forEach((group, placement) -> {
          Placement before = present.placements().get(group);
          if (group > 0 && before != null) {
            placement.nodes().stream()
                .filter(node -> !before.nodes().contains(node))
                .forEach(receivers::add);
          }
        });
    return receivers;
  }

  private Set<NodeId> away(Membership present) {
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
        .collect(Collectors.toSet());
  }
}
