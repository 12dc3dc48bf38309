package dev.partita.engine.balance;

import dev.partita.engine.metadata.BalancePause;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.replication.AppendOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The balancer of a cluster. Every node has one; that of the metadata leader acts. Futures fail
 * with {@link BalanceRejectedException}. Thread-safe.
 */
public final class Balancer {
  private final TableCatalog catalog;

  /** The balancer of the cluster that {@code catalog} describes. */
  public Balancer(TableCatalog catalog) {
    this.catalog = catalog;
  }

  /** Starts no further step until {@link #resume}, also after restarts. Running moves finish. */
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

  /** Plans one round from the latest reports and changes nothing. Works during a pause. */
  public CompletableFuture<Proposal> dryRun() {
    BalanceRejectedException rejection = rejection();
    return rejection != null
        ? CompletableFuture.failedFuture(rejection)
        : CompletableFuture.completedFuture(new Proposal("no reports yet", List.of()));
  }

  /** What the balancer does; meaningful on the metadata leader. */
  public BalanceStatus status() {
    return new BalanceStatus(
        isPaused() ? BalanceStatus.State.PAUSED : BalanceStatus.State.WAITING, "no reports yet");
  }

  /** How many steps of a kind this node has started. */
  public long started(Step.Kind kind) {
    return 0;
  }

  private @Nullable BalanceRejectedException rejection() {
    if (catalog.format() < BalancePause.FORMAT) {
      return new BalanceRejectedException(
          "the balancer needs format 6: upgrade all nodes and run 'partita cluster finalize'",
          /* isNotLeader= */ false);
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
          } else {
            // The change is idempotent, so an unknown outcome may be retried too.
            stored.completeExceptionally(
                new BalanceRejectedException(
                    "the metadata group failed to store the change; try again",
                    /* isNotLeader= */ true));
          }
        });
    return stored;
  }
}
