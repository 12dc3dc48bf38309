package dev.partita.engine.hedge;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.RandomSource;
import dev.partita.base.Scheduler;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.ThrottledException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends a node's reads to replicas that respond, preferably in its zone. Thread-safe. */
public final class ReplicaSelector {
  private static final long SWEEP_MILLIS = 2;
  private static final long AVOIDED_MILLIS = 1_000;

  /** A node that owes a response and has sent none for this long gets no further reads. */
  private static final long STALL_NANOS = 250_000_000;

  private final Predicate<NodeId> isInZone;
  private final Scheduler scheduler;
  private final Clock clock;
  private final RandomSource random;
  private final HedgePolicy policy = new HedgePolicy();

  /** Limited by the transport. One timer serves all, because a timer per read costs a wake-up. */
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean isSweeping = new AtomicBoolean();
  private final Set<Replica> failed = ConcurrentHashMap.newKeySet();
  private final Map<NodeId, Long> respondedAtNanos = new ConcurrentHashMap<>();
  private volatile Set<NodeId> stalled = Set.of();

  private record Replica(ReplicationGroupId group, NodeId node) {}

  private static final class Pending {
    final NodeId node;
    final long startNanos;

    /** Returns whether it sent the hedge, and is then cleared. */
    volatile @Nullable BooleanSupplier hedge;

    Pending(NodeId node, long startNanos, @Nullable BooleanSupplier hedge) {
      this.node = node;
      this.startNanos = startNanos;
      this.hedge = hedge;
    }
  }

  /** {@code isInZone} is true for the nodes in this node's zone. */
  public ReplicaSelector(
      Predicate<NodeId> isInZone, Scheduler scheduler, Clock clock, RandomSource random) {
    this.isInZone = isInZone;
    this.scheduler = scheduler;
    this.clock = clock;
    this.random = random;
  }

  /**
   * Reads from one of {@code replicas}. After a failure, the caller's retry goes to another.
   *
   * @param hedge sends the read again without a charge; null if it is too expensive to repeat
   * @return null if all replicas have recently failed or stalled
   */
  public <T> @Nullable CompletableFuture<T> read(
      ReplicationGroupId group,
      List<NodeId> replicas,
      Function<NodeId, CompletableFuture<T>> send,
      @Nullable Function<NodeId, CompletableFuture<T>> hedge) {
    NodeId node = choose(group, replicas, null);
    if (node == null) {
      return null;
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    BooleanSupplier again =
        hedge == null
            ? null
            : () -> {
              NodeId other = choose(group, replicas, node);
              if (other == null || !policy.tryHedge()) {
                return false;
              }
              // A failure is not held against the replica: older versions reject all hedges.
              var _ = hedge.apply(other).thenAccept(result::complete);
              return true;
            };
    Pending read = new Pending(node, clock.monotonicNanos(), again);
    CompletableFuture<T> sent = track(new Replica(group, node), send.apply(node));
    pending.add(read);
    sweepLater();
    var _ =
        sent.whenComplete((value, failure) -> {
          pending.remove(read);
          if (failure == null) {
            if (hedge != null) {
              policy.record(clock.monotonicNanos() - read.startNanos);
            }
            result.complete(value);
          } else {
            result.completeExceptionally(failure);
          }
        });
    return result;
  }

  private @Nullable NodeId choose(
      ReplicationGroupId group, List<NodeId> replicas, @Nullable NodeId excluded) {
    NodeId remote = null;
    long first = random.nextLong() >>> 2;
    for (int index = 0; index < replicas.size(); index++) {
      NodeId node = replicas.get(Math.floorMod(first + index, replicas.size()));
      if (!node.equals(excluded)
          && !stalled.contains(node)
          && !failed.contains(new Replica(group, node))) {
        if (isInZone.test(node)) {
          return node;
        }
        remote = node;
      }
    }
    return remote;
  }

  /** Records the outcome of a read before its caller learns it. */
  private <T> CompletableFuture<T> track(Replica replica, CompletableFuture<T> read) {
    CompletableFuture<T> tracked = new CompletableFuture<>();
    var _ =
        read.whenComplete((value, failure) -> {
          if (failure == null) {
            respondedAtNanos.put(replica.node, clock.monotonicNanos());
            tracked.complete(value);
            return;
          }
          if (!(failure instanceof ThrottledException)) {
            avoid(replica);
          }
          tracked.completeExceptionally(failure);
        });
    return tracked;
  }

  private void avoid(Replica replica) {
    if (failed.add(replica)) {
      scheduler.schedule(() -> failed.remove(replica), AVOIDED_MILLIS);
    }
  }

  private void sweepLater() {
    if (!isSweeping.get() && isSweeping.compareAndSet(false, true)) {
      scheduler.schedule(this::sweep, SWEEP_MILLIS);
    }
  }

  private void sweep() {
    long now = clock.monotonicNanos();
    long delayNanos = policy.delayNanos();
    boolean hasCredit = policy.hasCredit();
    Set<NodeId> silent = new HashSet<>();
    try {
      for (Pending read : pending) {
        long age = now - read.startNanos;
        BooleanSupplier hedge = read.hedge;
        if (age > STALL_NANOS
            && now - respondedAtNanos.getOrDefault(read.node, read.startNanos) > STALL_NANOS) {
          silent.add(read.node);
        }
        if (hasCredit && hedge != null && age > delayNanos && hedge.getAsBoolean()) {
          read.hedge = null;
          hasCredit = policy.hasCredit();
        }
      }
    } finally {
      stalled = silent;
      isSweeping.set(false);
      if (!pending.isEmpty() || !silent.isEmpty()) {
        sweepLater();
      }
    }
  }
}
