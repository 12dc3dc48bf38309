package dev.partita.engine.controlplane;

import dev.partita.base.Scheduler;
import dev.partita.engine.controlplane.TableTurns.Turn;
import dev.partita.engine.metadata.CatalogWriter;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TimeToLive;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.TableStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the changes of tables from the phase that their records name. Each step can be
 * repeated: what cannot be done now is tried again later, and after a restart.
 */
final class TableJobs implements Backfill.Listener {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableJobs.class);
  private static final long RETRY_MILLIS = 1_000;

  /** Partitions of which the groups are asked at once. */
  private static final int LOOKED_AT_ONCE = 500;

  private final PartitionInstaller installer;
  private final Backfills backfills;
  private final TableTurns turns;
  private final Scheduler scheduler;
  private final TransitionDelay transitions;
  private final PartitionSplits splits;
  private final TableDeletions deletions;

  /** How many changes of a table stay visible for a while before they are finished, by name. */
  private final Map<String, Integer> delays = new ConcurrentHashMap<>();

  /** Tables that will be tried again. */
  private final Set<String> waitingToRetry = ConcurrentHashMap.newKeySet();

  /** Why the jobs of tables are held up, by name: each reason is logged once. */
  private final Map<String, String> hindrances = new ConcurrentHashMap<>();

  private volatile Consumer<TableDescriptor> moveListener = _ -> {};

  TableJobs(
      PartitionInstaller installer,
      TableTurns turns,
      TableDeletions deletions,
      Scheduler scheduler,
      BackfillParts backfillParts,
      ControlPlaneSettings settings) {
    this.installer = installer;
    this.backfills = new Backfills(installer, scheduler, backfillParts, this);
    this.turns = turns;
    this.deletions = deletions;
    this.scheduler = scheduler;
    this.transitions = settings.transitions();
    this.splits = new PartitionSplits(installer, scheduler, this);
  }

  /** The backfills that run, in no order. */
  List<BackfillProgress> backfillProgress() {
    return backfills.progress();
  }

  Map<BackfillProgress, Duration> backfillTimesLeft() {
    return backfills.timesLeft();
  }

  /** Backfills of a table begin again, at their stored positions, when its change is finished. */
  void endBackfills(TableDescriptor table) {
    backfills.endAll(table);
  }

  /** See {@link MovePlans#whenPending}. */
  void whenMoving(Consumer<TableDescriptor> listener) {
    moveListener = listener;
  }

  /** Stops backfills. */
  void close() {
    backfills.close();
  }

  /** Stores a new table, or a changed copy of the table as the turn looked at it last. */
  void store(Turn turn, TableDescriptor table, Consumer<StepOutcome> end) {
    turn.writer().put(table, outcome -> turn.then(() -> end.accept(StepOutcome.of(outcome))));
  }

  /**
   * Does the work behind a change, now or after the transition delay. Ends the turn.
   *
   * @param startsTransition whether the change began a status that is to be seen for a while
   * @param ended runs when nothing is left to do now
   */
  void carryOut(Turn turn, TableDescriptor changed, boolean startsTransition, Runnable ended) {
    backfills.endUnwanted(changed);
    String name = changed.name();
    Duration delay = transitions.of(name);
    if (startsTransition && !delay.isZero()) {
      delays.merge(name, 1, Integer::sum);
      scheduler.schedule(
          () -> {
            delays.computeIfPresent(name, (_, count) -> count == 1 ? null : count - 1);
            goOn(name);
          },
          delay.toMillis());
    }
    advance(turn, name, ended);
  }

  /** Continues with a table from its present phase, in a turn of its own. */
  void goOn(String name) {
    turns.add(name, turn -> advance(turn, name, () -> {}));
  }

  private void advance(Turn turn, String name, Runnable ended) {
    Consumer<StepOutcome> end =
        outcome -> {
          if (turn.writer().isOver()) {
            // The next leadership continues with all tables when it begins.
            hindrances.remove(name);
          } else if (outcome instanceof StepOutcome.Unavailable(String reason)) {
            if (!reason.equals(hindrances.put(name, reason))) {
              LOGGER.warn("table {}: background maintenance is delayed: {}", name, reason);
            }
            retry(name);
          } else if (hindrances.remove(name) != null) {
            LOGGER.info("status change of table {} resumed", name);
          }
          turn.end();
          ended.run();
        };
    TableDescriptor table = turn.look();
    boolean maySettle = !delays.containsKey(name);
    if (table == null || turn.writer().isOver()) {
      end.accept(StepOutcome.DONE);
      return;
    }
    if (MovePlans.hasMoves(table)) {
      moveListener.accept(table);
    }
    if (MovePlans.delayDeletion(table)) {
      // The end of the move continues with the table; only a half-done split cannot wait.
      splits.settle(turn, table, _ -> end.accept(StepOutcome.DONE), end);
      return;
    }
    switch (table.status()) {
      case CREATING -> {
        if (table.derived().isFilling()) {
          bring(turn, table, end);
        } else if (maySettle) {
          finishCreation(turn, table, end);
        } else {
          end.accept(StepOutcome.DONE);
        }
      }
      case DELETING -> {
        if (maySettle) {
          splits.settle(turn, table, settled -> finishDeletion(turn, settled, end), end);
        } else {
          end.accept(StepOutcome.DONE);
        }
      }
      case UPDATING, ACTIVE ->
          splits.settle(turn, table, settled -> finishChange(turn, settled, maySettle, end), end);
      case INACCESSIBLE_ENCRYPTION_CREDENTIALS, ARCHIVING, ARCHIVED -> end.accept(StepOutcome.DONE);
    }
  }

  private void retry(String name) {
    if (waitingToRetry.add(name)) {
      scheduler.schedule(
          () -> {
            waitingToRetry.remove(name);
            goOn(name);
          },
          RETRY_MILLIS);
    }
  }

  private void finishCreation(Turn turn, TableDescriptor table, Consumer<StepOutcome> end) {
    DerivedData derived =
        table.derived().withPropagated(index -> index.withStatus(IndexStatus.ACTIVE, false));
    TableDescriptor active = table.withDerived(derived).withStatus(TableStatus.ACTIVE);
    // The items of a restored table still need their marks of expiry.
    Consumer<StepOutcome> stored =
        TableStatuses.isAtRest(active)
            ? end
            : StepOutcome.then(() -> finishChange(turn, active, true, end), end);
    bring(turn, table, StepOutcome.then(() -> store(turn, active, stored), end));
  }

  private void bring(Turn turn, TableDescriptor table, Consumer<StepOutcome> end) {
    Consumer<StepOutcome> brought = outcome -> turn.then(() -> end.accept(outcome));
    CatalogWriter writer = turn.writer();
    installer.raiseFences(
        turn,
        table,
        fences ->
            look(turn, table, found -> installer.bring(writer, table, found, fences, brought), end),
        end);
  }

  private void finishDeletion(Turn turn, TableDescriptor table, Consumer<StepOutcome> end) {
    if (table.replication() != null || !table.derived().subscriptions().isEmpty()) {
      // The deletion continues when the last subscriber or replica has drained the table.
      bring(turn, table, end);
      return;
    }
    deletions.delete(turn, table, end);
  }

  /** The groups learn of indexes, streams and time to live before their statuses settle. */
  private void finishChange(
      Turn turn, TableDescriptor table, boolean maySettle, Consumer<StepOutcome> end) {
    TableDescriptor next = maySettle ? TableStatuses.settled(table) : table;
    TimeToLive timeToLive = table.derived().timeToLive();
    Runnable brought =
        timeToLive == null || !timeToLive.isChanging()
            ? () -> follow(turn, table, next, end)
            : () ->
                look(
                    turn,
                    table,
                    installed ->
                        follow(
                            turn,
                            table,
                            TableStatuses.withTimeToLive(
                                next, timeToLive, installed.itemCount(table)),
                            end),
                    end);
    bring(turn, table, StepOutcome.then(brought, end));
  }

  private void look(
      Turn turn,
      TableDescriptor table,
      Consumer<InstalledPartitions> found,
      Consumer<StepOutcome> end) {
    installer.look(
        PartitionInstaller.all(table),
        installed -> turn.then(() -> found.accept(installed)),
        outcome -> turn.then(() -> end.accept(outcome)));
  }

  private void follow(
      Turn turn, TableDescriptor table, TableDescriptor next, Consumer<StepOutcome> end) {
    Runnable follow =
        () -> {
          backfills.follow(next, turn.writer());
          end.accept(StepOutcome.DONE);
        };
    if (next.equals(table)) {
      follow.run();
    } else {
      store(turn, next, StepOutcome.then(follow, end));
    }
  }

  @Override
  public void advanced(Backfill backfill) {
    turns.add(
        backfill.tableName(),
        turn -> {
          TableDescriptor table = tableOf(backfill, turn);
          if (table == null) {
            turn.end();
            return;
          }
          DerivedData derived =
              table.derived().withBackfill(backfill.purpose(), backfill.positions());
          // What is not stored now is stored with the next positions.
          store(
              turn,
              table.withDerived(derived),
              _ -> {
                backfill.positionsStored();
                turn.end();
              });
        });
  }

  /** An index that holds all rows is ACTIVE, time to live that has marked all items is ENABLED. */
  @Override
  public void finished(Backfill backfill) {
    Duration delay = transitions.of(backfill.tableName());
    if (backfill.fillsVectorIndex() && !delay.isZero()) {
      // In DynamoDB the backfill of a vector index is visible even if the table is empty.
      scheduler.schedule(() -> complete(backfill), delay.toMillis());
    } else {
      complete(backfill);
    }
  }

  private void complete(Backfill backfill) {
    turns.add(
        backfill.tableName(),
        turn -> {
          TableDescriptor table = tableOf(backfill, turn);
          if (table == null) {
            turn.end();
            return;
          }
          store(
              turn,
              table.withDerived(TableStatuses.finished(table.derived(), backfill)),
              outcome -> {
                switch (outcome) {
                  case StepOutcome.Done _ -> backfills.forget(backfill);
                  case StepOutcome.Unavailable _ ->
                      scheduler.schedule(() -> complete(backfill), RETRY_MILLIS);
                }
                turn.end();
              });
        });
  }

  /** The table of a backfill; null if the backfill is no longer needed. */
  private @Nullable TableDescriptor tableOf(Backfill backfill, Turn turn) {
    TableDescriptor table = turn.look();
    return table != null
            && table.tableId() == backfill.tableId()
            && table.servesItems()
            && backfills.isRunning(backfill)
        ? table
        : null;
  }

  /**
   * Continues what the last run of the node, or the last leader, left unfinished in tables.
   *
   * @param writer of the leadership that continues
   * @param maySufferLoss whether a power failure may have lost what a group knew of a partition, or
   *     rows of an index, but not the table: without forced writes each log loses entries on its
   *     own
   */
  void takeUp(List<TableDescriptor> tables, CatalogWriter writer, boolean maySufferLoss) {
    Deque<TableDescriptor> atRest = new ArrayDeque<>();
    for (TableDescriptor table : tables) {
      if (TableStatuses.isAtRest(table)) {
        atRest.add(table);
      } else {
        takeUp(table, maySufferLoss);
      }
    }
    takeUpDifferent(atRest, writer, maySufferLoss);
  }

  /** Looks at few tables at a time whether the groups know them as they are. */
  private void takeUpDifferent(
      Deque<TableDescriptor> tables, CatalogWriter writer, boolean maySufferLoss) {
    List<TableDescriptor> some = new ArrayList<>();
    List<PartitionInstaller.Placed> partitions = new ArrayList<>();
    while (!tables.isEmpty() && partitions.size() < LOOKED_AT_ONCE) {
      TableDescriptor table = tables.remove();
      some.add(table);
      partitions.addAll(PartitionInstaller.all(table));
    }
    if (some.isEmpty() || writer.isOver()) {
      return;
    }
    installer.look(
        partitions,
        installed -> {
          some.stream()
              .filter(table -> !installed.matches(table))
              .forEach(table -> takeUp(table, maySufferLoss));
          takeUpDifferent(tables, writer, maySufferLoss);
        },
        _ -> {
          some.forEach(tables::add);
          scheduler.schedule(() -> takeUpDifferent(tables, writer, maySufferLoss), RETRY_MILLIS);
        });
  }

  private void takeUp(TableDescriptor table, boolean maySufferLoss) {
    if (maySufferLoss && table.servesItems()) {
      turns.add(table.name(), this::repair);
    } else {
      turns.add(
          table.name(),
          turn -> {
            TableDescriptor current = turn.look();
            if (current != null && hasLostChanges(current)) {
              repair(turn);
            } else {
              advance(turn, table.name(), () -> {});
            }
          });
    }
  }

  /** Whether the groups have carried out a split or a deletion that the catalog does not know. */
  private boolean hasLostChanges(TableDescriptor table) {
    return !installer.lostSplits().recover(table, 0).equals(table)
        || ((table.servesItems() || TableStatuses.isNew(table))
            && !installer.emptiedHere(table).isEmpty());
  }

  /**
   * If anything is missing or older than the table's record, rebuilds indexes and marks items from
   * the beginning. The first turn of the table after a start.
   */
  private void repair(Turn turn) {
    TableDescriptor table = turn.look();
    if (table == null) {
      turn.end();
      return;
    }
    if (turn.writer().isOver()) {
      scheduler.schedule(() -> turn.then(() -> repair(turn)), RETRY_MILLIS);
      return;
    }
    look(
        turn,
        table,
        installed -> repair(turn, table, installed.matches(table)),
        _ -> scheduler.schedule(() -> turn.then(() -> repair(turn)), RETRY_MILLIS));
  }

  private void repair(Turn turn, TableDescriptor table, boolean isComplete) {
    TableDescriptor recovered = installer.lostSplits().recover(table, turn.writer().wallMillis());
    if (TableStatuses.isNew(recovered)) {
      // Its groups show that it was in use, so its indexes need a backfill.
      recovered = recovered.withStatus(TableStatus.UPDATING);
    }
    DerivedData derived = recovered.derived();
    TableDescriptor repaired =
        recovered.withDerived(
            isComplete ? derived.withBackfills(List.of()) : derived.toMakeAgain());
    Consumer<StepOutcome> end =
        outcome -> {
          switch (outcome) {
            case StepOutcome.Done _ -> advance(turn, table.name(), () -> {});
            case StepOutcome.Unavailable _ ->
                scheduler.schedule(() -> turn.then(() -> repair(turn)), RETRY_MILLIS);
          }
        };
    if (repaired.equals(table)) {
      removeUnfilled(turn, table, end);
    } else {
      LOGGER.warn("table {} may have lost writes: rebuilding its derived data", table.name());
      store(turn, repaired, StepOutcome.then(() -> removeUnfilled(turn, repaired, end), end));
    }
  }

  private void removeUnfilled(Turn turn, TableDescriptor table, Consumer<StepOutcome> end) {
    List<PartitionInstaller.Placed> partitions = new ArrayList<>(installer.emptiedHere(table));
    table.derived().propagatedIndexes().stream()
        .filter(index -> index.status() == IndexStatus.CREATING && !index.backfilling())
        .forEach(index -> partitions.addAll(PartitionInstaller.ofIndex(table, index)));
    if (!partitions.isEmpty() && !turn.writer().isUpToDate()) {
      end.accept(PartitionInstaller.NO_LEASE);
      return;
    }
    installer.remove(partitions, outcome -> turn.then(() -> end.accept(outcome)));
  }
}
