package dev.partita.engine.balance;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.engine.balance.BalanceStatus.State;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.Layout;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.metadata.BalancePause;
import dev.partita.engine.metadata.TableCatalog;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The balancer's rounds on the metadata leader: survey, plan, start steps. During a pause, and on a
 * single server, it only empties draining groups. Thread-safe.
 */
final class BalanceLoop {
  private static final BalanceStatus NO_REPORTS =
      new BalanceStatus(State.WAITING, "no reports yet");

  private static final Logger LOGGER = LoggerFactory.getLogger(BalanceLoop.class);

  private final NodeId here;
  private final TableCatalog catalog;
  private final LoadSource source;
  private final ClusterChanges changes;
  private final Clock clock;
  private final BalanceSettings settings;
  private final Backoffs backoffs;
  private final StepRunner runner;
  private final Persistence persistence;

  /** Null if none is being taken. */
  private @Nullable CompletableFuture<Survey> survey;

  private boolean isInRound;
  private long roundMillis;

  /** Whether the next round should not wait for the period. */
  private boolean isHurried = true;

  /** The groups that were changing in the last round. */
  private Set<Integer> changed = Set.of();

  private volatile BalanceStatus status = NO_REPORTS;

  BalanceLoop(
      NodeId here,
      TableCatalog catalog,
      LoadSource source,
      ClusterChanges changes,
      Clock clock,
      BalanceSettings settings) {
    this.here = here;
    this.catalog = catalog;
    this.source = source;
    this.changes = changes;
    this.clock = clock;
    this.settings = settings;
    this.backoffs = new Backoffs(clock, settings.after().toMillis());
    this.runner =
        new StepRunner(catalog, changes, source, backoffs, clock, settings.bytesPerSecond());
    this.persistence = new Persistence(settings);
  }

  BalanceStatus status() {
    return status;
  }

  long periodMillis() {
    return settings.periodMillis();
  }

  long started(Step.Kind kind) {
    return runner.started(kind);
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
  }

  private boolean isAlone() {
    return catalog.membership().nodes().isEmpty();
  }

  /** Begins a round if one is due. */
  synchronized void look() {
    if (!catalog.isLed() || catalog.format() < BalancePause.FORMAT) {
      status = NO_REPORTS;
      return;
    }
    if (isAlone()
        && catalog.membership().statuses().values().stream()
            .noneMatch(group -> group.state() == GroupStatus.State.DRAINING)) {
      return;
    }
    isHurried |= runner.noteEndings();
    if (isInRound || !(isHurried || nowMillis() - roundMillis >= settings.periodMillis())) {
      return;
    }
    isInRound = true;
    isHurried = false;
    roundMillis = nowMillis();
    boolean hadPending = runner.hasPending();
    var _ =
        survey()
            .thenAccept(taken -> act(taken, hadPending))
            .whenComplete((_, defect) -> endRound(defect));
  }

  private synchronized void endRound(@Nullable Throwable defect) {
    isInRound = false;
    if (defect != null) {
      LOGGER.error("A round of the balancer failed", defect);
      status = new BalanceStatus(State.WAITING, "an internal error; see the metadata leader's log");
    }
  }

  /** Rounds and dry runs share a survey that is being taken. */
  private synchronized CompletableFuture<Survey> survey() {
    if (survey == null || survey.isDone()) {
      survey = Survey.take(membership(), catalog.groupCount(), source, settings.periodMillis());
    }
    return survey;
  }

  /** A single server is planned for as a cluster of one node. */
  private Membership membership() {
    Membership stored = catalog.membership();
    if (!stored.nodes().isEmpty()) {
      return stored;
    }
    ClusterNode self = new ClusterNode(here, 1, 0, "", "", 0, ClusterNode.State.ACTIVE);
    Layout layout = new Layout(stored.with(self), List.of(here));
    stored.groups(catalog.groupCount()).forEach(group -> layout.place(group, List.of(here)));
    return layout.membership();
  }

  private @Nullable String problem(Survey taken) {
    return taken.membership.equals(membership()) ? taken.problem() : "nodes or groups are changing";
  }

  private synchronized void act(Survey taken, boolean hadPending) {
    if (hadPending || !catalog.isLed()) {
      return; // The survey has kept the samples of the nodes regular.
    }
    String problem = problem(taken);
    if (problem != null) {
      status = new BalanceStatus(State.WAITING, problem);
      return;
    }
    ClusterView view = new ClusterView(taken, catalog, changes.moves(), backoffs);
    // After the moves were listed, so that one that has just failed is not started again.
    isHurried |= runner.noteEndings();
    ClusterLoad load = view.load(changed);
    List<Step> steps =
        isAlone() || BalancePause.isSet(catalog)
            ? new Planner(load, settings).plan(Set.of())
            : persistence.next(load, nowMillis());
    Set<Integer> next = new HashSet<>(view.busyGroups());
    next.addAll(runner.start(steps, taken));
    changed = next;
    status = judge(load, steps);
  }

  private BalanceStatus judge(ClusterLoad load, List<Step> steps) {
    if (!steps.isEmpty()) {
      return new BalanceStatus(State.BALANCING, steps.getFirst().reason());
    }
    BalanceStatus obstacle = obstacle(load);
    if (obstacle != null) {
      return obstacle;
    }
    return persistence.isObserving()
        ? new BalanceStatus(State.OBSERVING, "an imbalance has not lasted long enough")
        : new BalanceStatus(State.BALANCED, "");
  }

  /** Why a plan without steps may not be the last word; null if it is. */
  private @Nullable BalanceStatus obstacle(ClusterLoad load) {
    if (load.groups().stream().anyMatch(GroupLoad::isBusy)) {
      return new BalanceStatus(State.BALANCING, "partitions are being moved or split");
    }
    if (backoffs.isWaiting()) {
      return new BalanceStatus(State.WAITING, "a step has failed and is not retried yet");
    }
    return load.groups().stream()
        .filter(group -> !group.isMeasured())
        .map(group ->
            new BalanceStatus(State.OBSERVING, "group " + group.id() + " is being measured"))
        .findFirst()
        .orElse(null);
  }

  /** Plans as if every severe imbalance had lasted. */
  CompletableFuture<Proposal> dryRun() {
    return survey().thenApply(this::propose);
  }

  private synchronized Proposal propose(Survey taken) {
    String problem = problem(taken);
    if (problem != null) {
      return new Proposal(problem, List.of());
    }
    ClusterLoad load = new ClusterView(taken, catalog, changes.moves(), backoffs).load(changed);
    List<Step> steps = persistence.preview(load);
    BalanceStatus idle = steps.isEmpty() ? obstacle(load) : null;
    return new Proposal(idle == null ? null : idle.detail(), steps);
  }
}
