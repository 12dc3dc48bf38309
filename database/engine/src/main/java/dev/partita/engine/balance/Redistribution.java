package dev.partita.engine.balance;

import static dev.partita.engine.balance.Dimension.BYTES;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.GroupStatus.State;
import dev.partita.engine.membership.Layout;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.PlacementPlan;
import dev.partita.engine.move.MoveProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives every node its share of the data after nodes have joined or left. Such an imbalance cannot
 * pass by itself and sizes need no measuring, so this waits for neither. It takes the place of the
 * {@link Planner} until it is done, except while the cluster is degraded. Serves one leadership;
 * not thread-safe.
 */
final class Redistribution {
  /** Less data is not worth the groups, which make every write more expensive. */
  private static final long BYTES_MIN = 1 << 20;

  /** Nodes that start within this part of {@code balance-after} share a plan. */
  private static final int GATHERING_DIVISOR = 24;

  /** With more groups that hold data, the replicas that the placement plan moves are enough. */
  private static final int GROUPS_PER_NODE_MAX = 2;

  /** A further plan makes up for abandoned moves and for writes, but must not chase them. */
  private static final int PLANS_MAX = 3;

  /** The rate of a plan says little before this time has passed or a tenth is copied. */
  private static final long RATE_MILLIS = 10_000;

  private final BalanceSettings settings;

  /** The active nodes when all last had their shares; empty if they are not known yet. */
  private final AtomicReference<Set<NodeId>> served;

  private Set<NodeId> nodes = Set.of();
  private long changedMillis;

  /** When the nodes changed, or a round was last spent on them. */
  private long activeMillis;

  /** Whether the last round asked for a split, which the catalog may not show yet. */
  private boolean awaitsSplit;

  private int plans;
  private @Nullable Plan plan;

  /**
   * Holds while the groups have the same {@code replicas}.
   *
   * @param started the sizes of the partitions whose moves have started, by their ids
   */
  private record Plan(
      Map<Integer, Set<NodeId>> replicas,
      Quotas quotas,
      long bytes,
      long startMillis,
      Map<Long, Long> started) {}

  Redistribution(BalanceSettings settings, AtomicReference<Set<NodeId>> served) {
    this.settings = settings;
    this.served = served;
  }

  static Set<NodeId> activeNodes(Membership membership) {
    return membership.nodes().values().stream()
        .filter(node -> node.state() == ClusterNode.State.ACTIVE)
        .map(ClusterNode::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Notes whether the nodes have changed. */
  void see(Membership membership, long nowMillis) {
    Set<NodeId> present = activeNodes(membership);
    if (!present.equals(nodes)) {
      nodes = present;
      changedMillis = nowMillis;
      activeMillis = nowMillis;
      plans = 0;
      plan = null;
      if (served().isEmpty() || present.size() <= Layout.REPLICAS) {
        served.set(present);
      }
    }
  }

  private Set<NodeId> served() {
    return served.getAcquire();
  }

  /** The nodes that shared the data before the change; empty if no redistribution is due. */
  Set<NodeId> origin() {
    return nodes.equals(served()) ? Set.of() : served();
  }

  /** Whether the next round should not wait for the period. */
  boolean isUrgent(long nowMillis) {
    return !nodes.equals(served()) && nowMillis - activeMillis < settings.after().toMillis();
  }

  /**
   * The steps to take now; null if the round is left to the planner.
   *
   * @param outdated see {@link ClusterView#outdatedGroups}
   */
  @Nullable List<Step> next(ClusterLoad cluster, Set<Integer> outdated, long nowMillis) {
    see(cluster.membership(), nowMillis);
    if (!isUrgent(nowMillis)) {
      plan = null; // The planner or an operator may have moved partitions since.
    }
    List<Step> steps = nodes.equals(served()) ? null : steps(cluster, outdated, nowMillis);
    if (steps != null) {
      activeMillis = nowMillis;
      awaitsSplit = steps.stream().anyMatch(Step.SplitPartition.class::isInstance);
    }
    return steps;
  }

  /** What {@link #next} would return once the nodes have gathered. Changes nothing. */
  @Nullable List<Step> preview(ClusterLoad cluster, Set<Integer> outdated) {
    Redistribution copy = new Redistribution(settings, new AtomicReference<>(served()));
    copy.see(cluster.membership(), 0);
    copy.plan = copy.nodes.equals(nodes) ? plan : null;
    return copy.next(cluster, outdated, gatheringMillis());
  }

  private long gatheringMillis() {
    return settings.after().toMillis() / GATHERING_DIVISOR;
  }

  private @Nullable List<Step> steps(ClusterLoad cluster, Set<Integer> outdated, long nowMillis) {
    PlannedCluster draft = draft(cluster);
    if (isNeedless(cluster, draft)) {
      return finish();
    }
    // Groups that are about to be emptied would undo the plan.
    if (!draft.isComplete()
        || new GroupSizes(draft).hasSurplus()
        || cluster.outlook().isLoading()
        || draft.bins.stream().anyMatch(bin -> bin.isDraining() && !bin.partitions.isEmpty())) {
      return null;
    }
    if (nowMillis - changedMillis < gatheringMillis()
        || draft.bins.stream().anyMatch(bin -> bin.state == State.FOUNDING)) {
      return List.of();
    }
    Map<Integer, Set<NodeId>> replicas = replicas(cluster.membership());
    List<Step> steps =
        plan != null && plan.replicas.equals(replicas)
            ? plan.quotas.steps(draft, outdated)
            : List.of();
    // Sizes are exact only while nothing moves.
    if (!steps.isEmpty()
        || !outdated.isEmpty()
        || cluster.groups().stream().anyMatch(GroupLoad::isBusy)) {
      return steps;
    }
    if (willMoveReplicas(cluster)) {
      return null;
    }
    Quotas quotas = plans < PLANS_MAX ? TargetSizes.plan(draft) : null;
    steps = quotas == null ? List.of() : quotas.steps(draft, outdated);
    if (quotas == null || steps.isEmpty()) {
      return awaitsSplit ? steps : finish();
    }
    // A plan with new groups is made again once they exist.
    plans += steps.getFirst().kind() == Step.Kind.ADD_GROUP ? 0 : 1;
    plan = new Plan(replicas, quotas, quotas.bytesLeft(), nowMillis, new HashMap<>());
    return steps;
  }

  /** The placement plan may not have acted yet, for example while it waits for a disk's size. */
  private static boolean willMoveReplicas(ClusterLoad cluster) {
    Set<NodeId> full =
        cluster.nodes().stream()
            .filter(ClusterLoad.Node::isShortOfSpace)
            .map(ClusterLoad.Node::id)
            .collect(Collectors.toSet());
    Membership present = cluster.membership();
    Membership next =
        PlacementPlan.next(present, cluster.initialGroups(), Set.of(), full, cluster.disks());
    return !replicas(next).equals(replicas(present));
  }

  /** The nodes of each data group. */
  private static Map<Integer, Set<NodeId>> replicas(Membership membership) {
    return membership.placements().entrySet().stream()
        .filter(group -> group.getKey() > 0)
        .collect(
            Collectors.toMap(Map.Entry::getKey, group -> Set.copyOf(group.getValue().nodes())));
  }

  /** Only a new node is a reason to balance less than {@code balance-min-size}. */
  private PlannedCluster draft(ClusterLoad cluster) {
    return new PlannedCluster(
        cluster, served().containsAll(nodes) ? settings : settings.withBytesMinAtMost(BYTES_MIN));
  }

  private boolean isNeedless(ClusterLoad cluster, PlannedCluster draft) {
    boolean isSized = cluster.excluded().values().stream().allMatch(one -> one.leader() != null);
    long filled = draft.bins.stream().filter(bin -> bin.amount(BYTES) >= BYTES_MIN).count();
    return (isSized && draft.total(BYTES) < draft.settings.bytesMin())
        || filled > (long) GROUPS_PER_NODE_MAX * nodes.size();
  }

  private @Nullable List<Step> finish() {
    served.set(nodes);
    plan = null;
    return null;
  }

  /** Notes that a move which {@link #next} returned has started. */
  void started(Step.MovePartition move) {
    if (plan != null) {
      plan.quotas.deduct(move);
      plan.started.put(move.partition().id(), move.partition().bytes());
    }
  }

  /** How much is left and for how long, for operators. */
  String progress(List<MoveProgress> moves, long nowMillis) {
    if (plan == null) {
      long running =
          moves.stream().mapToLong(one -> Math.max(0, one.bytesTotal() - one.bytesCopied())).sum();
      return running == 0
          ? "the nodes have changed; their shares are being planned"
          : "the nodes have changed; at least %s left to move".formatted(Dimension.size(running));
    }
    long left = plan.quotas.bytesLeft();
    for (MoveProgress move : moves) {
      // The plan also counts stream records, which a move leaves behind.
      long size = plan.started.getOrDefault(move.partition().value(), move.bytesTotal());
      double copied = move.bytesTotal() == 0 ? 0 : (double) move.bytesCopied() / move.bytesTotal();
      left += (long) (size * Math.max(0, 1 - copied));
    }
    long done = plan.bytes - left;
    long millis = nowMillis - plan.startMillis;
    boolean hasRate = done > 0 && millis > 0 && (10 * done > plan.bytes || millis >= RATE_MILLIS);
    double bytesPerSecond = hasRate ? 1e3 * done / millis : settings.bytesPerSecond();
    return "the nodes have changed; %s left to move, about %d s"
        .formatted(Dimension.size(left), (long) Math.ceil(left / bytesPerSecond));
  }
}
