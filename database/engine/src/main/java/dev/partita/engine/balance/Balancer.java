package dev.partita.engine.balance;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.engine.metadata.BalancePause;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.replication.AppendOutcome;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The balancer of a cluster. Every node has one; that of the metadata leader acts. On a single
 * server it only empties draining groups. Futures fail with {@link BalanceRejectedException}.
 * Thread-safe.
 */
public final class Balancer {
  private static final Logger LOGGER = LoggerFactory.getLogger(Balancer.class);

  private static final String NOT_FINALIZED =
      "the balancer needs format 6: upgrade all nodes and run 'partita cluster finalize'";

  private static final long LOOK_MILLIS_MAX = 1_000;
  private static final int LOOKS_PER_PERIOD = 4;

  private final TableCatalog catalog;
  private final Scheduler scheduler;
  private final BalanceLoop loop;

  /** Creates the balancer of node {@code here}; {@link #start} begins its work. */
  public Balancer(
      NodeId here,
      TableCatalog catalog,
      LoadExchange exchange,
      ClusterChanges changes,
      Scheduler scheduler,
      Clock clock,
      BalanceSettings settings) {
    this(catalog, scheduler, new BalanceLoop(here, catalog, exchange, changes, clock, settings));
  }

  Balancer(TableCatalog catalog, Scheduler scheduler, BalanceLoop loop) {
    this.catalog = catalog;
    this.scheduler = scheduler;
    this.loop = loop;
  }

  /** From now on, works whenever this node leads the metadata group. */
  public void start() {
    scheduler.schedule(
        this::look, Math.min(LOOK_MILLIS_MAX, loop.periodMillis() / LOOKS_PER_PERIOD));
  }

  private void look() {
    try {
      loop.look();
    } catch (RuntimeException defect) {
      LOGGER.error("The balancer failed to begin a round", defect);
    }
    start();
  }

  /**
   * Stops balancing until {@link #resume}, also across restarts. Running moves finish, and draining
   * groups are still emptied.
   */
  public CompletableFuture<@Nullable Void> pause() {
    return store(true);
  }

  /** Ends a pause. */
  public CompletableFuture<@Nullable Void> resume() {
    return store(false);
  }

  /** Whether the balancer is paused. Any node knows. */
  public boolean isPaused() {
    return BalancePause.isSet(catalog);
  }

  /** Plans one round from new reports and changes nothing. Works during a pause. */
  public CompletableFuture<Proposal> dryRun() {
    BalanceRejectedException rejection = rejection();
    return rejection != null ? CompletableFuture.failedFuture(rejection) : loop.dryRun();
  }

  /** What the balancer does; meaningful on the metadata leader. */
  public BalanceStatus status() {
    if (isPaused()) {
      return new BalanceStatus(BalanceStatus.State.PAUSED, "");
    }
    return catalog.format() < BalancePause.FORMAT
        ? new BalanceStatus(BalanceStatus.State.WAITING, NOT_FINALIZED)
        : loop.status();
  }

  /** How many steps of a kind this node has started. */
  public long started(Step.Kind kind) {
    return loop.started(kind);
  }

  private @Nullable BalanceRejectedException rejection() {
    if (catalog.format() < BalancePause.FORMAT) {
      return new BalanceRejectedException(NOT_FINALIZED, /* isNotLeader= */ false);
    }
    return catalog.isLed() ? null : BalanceRejectedException.notLeader();
  }

  private CompletableFuture<@Nullable Void> store(boolean isPaused) {
    BalanceRejectedException rejection = rejection();
    if (rejection != null) {
      return CompletableFuture.failedFuture(rejection);
    }
    CompletableFuture<@Nullable Void> stored = new CompletableFuture<>();
    BalancePause.store(
        catalog,
        isPaused,
        outcome -> {
          if (outcome instanceof AppendOutcome.Applied) {
            stored.complete(null);
          } else if (outcome instanceof AppendOutcome.Unknown) {
            // "Not the leader" would tell the caller that nothing was changed.
            stored.completeExceptionally(
                new BalanceRejectedException(
                    "it is unknown whether the change was stored: repeat the command",
                    /* isNotLeader= */ false));
          } else {
            stored.completeExceptionally(
                new BalanceRejectedException(
                    "the metadata group failed to store the change; try again",
                    /* isNotLeader= */ true));
          }
        });
    return stored;
  }
}
