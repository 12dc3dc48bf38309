package dev.partita.engine.placement;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.placement.GroupHosts.ReplicaState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One attempt to create the replicas of a new group. It is never repeated for the same id. */
final class Founding {
  private static final long POLL_MILLIS = 100;
  private static final long SECONDS_MAX = 60;

  /** After this time any leader will do; the placement corrects it later. */
  private static final long PREFERENCE_SECONDS = 4;

  private final GroupHosts hosts;
  private final Scheduler scheduler;
  private final Clock clock;
  private final int group;
  private final List<NodeId> nodes;
  private final long startNanos;
  private final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();

  /** The first of {@code nodes} should lead. */
  Founding(GroupHosts hosts, Scheduler scheduler, Clock clock, int group, List<NodeId> nodes) {
    this.hosts = hosts;
    this.scheduler = scheduler;
    this.clock = clock;
    this.group = group;
    this.nodes = nodes;
    this.startNanos = clock.monotonicNanos();
  }

  /** Completes when every replica votes and one of them leads. */
  CompletableFuture<@Nullable Void> run(List<ClusterNode> voters) {
    var _ =
        askAll(node -> hosts.found(node, group, voters))
            .whenComplete((_, failure) -> {
              if (failure == null) {
                poll();
              } else {
                done.completeExceptionally(failure);
              }
            });
    return done;
  }

  private void poll() {
    var _ =
        askAll(node -> hosts.inspect(node, group).exceptionally(_ -> ReplicaState.ABSENT))
            .thenAccept(this::judge);
  }

  private void judge(List<ReplicaState> states) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(clock.monotonicNanos() - startNanos);
    int absent = states.indexOf(ReplicaState.ABSENT);
    int leader =
        Math.max(states.indexOf(ReplicaState.LEADING), states.indexOf(ReplicaState.LEADING_EMPTY));
    if (absent < 0 && (leader == 0 || (leader > 0 && seconds >= PREFERENCE_SECONDS))) {
      done.complete(null);
    } else if (seconds >= SECONDS_MAX) {
      done.completeExceptionally(
          new GroupChangeException(
              absent < 0
                  ? "it elected no leader"
                  : "the replica on node " + nodes.get(absent) + " did not start"));
    } else {
      scheduler.schedule(this::poll, POLL_MILLIS);
    }
  }

  private <T> CompletableFuture<List<T>> askAll(Function<NodeId, CompletableFuture<T>> question) {
    List<CompletableFuture<T>> answers = nodes.stream().map(question).toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(_ -> answers.stream().map(CompletableFuture::resultNow).toList());
  }
}
