package dev.partita.engine.controlplane;

import dev.partita.base.Bytes;
import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.controlplane.TableTurns.Turn;
import dev.partita.engine.group.GroupCommand.SplitPartition;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.BackfillPosition;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionSplit;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.RetiredPartition;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces partitions by two in the same group, without moving an item: the plan is stored, the
 * group counts what each part holds and then replaces the partition in one entry of its log, and
 * the table's map follows. Whoever leads the metadata group finishes what is stored.
 */
final class PartitionSplits {
  private static final Logger LOGGER = LoggerFactory.getLogger(PartitionSplits.class);

  /** More than any load or size needs; the map of a table is in the memory of every node. */
  private static final int PARTITIONS_MAX = 10_000;

  /** Each question interrupts the group's batches, and a count may take minutes. */
  private static final Backoff COUNTING_POLL = new Backoff(2, 250);

  private static final long ATTEMPT_PAUSE_MILLIS = 2;
  private static final long RETRY_MILLIS = 1_000;

  /** So often a group is asked before its partition takes writes again for a second. */
  private static final int ATTEMPTS_MAX = 100;

  private final PartitionInstaller groups;
  private final Scheduler scheduler;
  private final TableJobs jobs;

  /** Tables of which a partition is being counted. */
  private final Set<String> counted = ConcurrentHashMap.newKeySet();

  PartitionSplits(PartitionInstaller groups, Scheduler scheduler, TableJobs jobs) {
    this.groups = groups;
    this.scheduler = scheduler;
    this.jobs = jobs;
  }

  /**
   * Plans to replace a partition of the table as it is now; null if that cannot or need not be.
   *
   * @param mapId the id of the table or of a global index
   * @param cut the storage key with which the upper part begins
   */
  static @Nullable TableDescriptor planned(
      Turn turn, TableDescriptor table, int mapId, PartitionId partition, byte[] cut) {
    PartitionMap map = table.map(mapId);
    int place = map == null ? -1 : map.placeOf(partition);
    if (map == null
        || place < 0
        || !table.servesItems()
        || pending(table) != null
        || map.moveOf(partition) != null
        || map.partitions().size() >= PARTITIONS_MAX
        || !isInside(cut, map, place)
        || (divides(cut)
            && !table.derived().partitionSchema(table.keySchema()).localIndexes().isEmpty()
            && mapId == table.tableId())) {
      return null;
    }
    PartitionId firstChild = new PartitionId(turn.writer().takePartitionIds(2));
    return table.withMap(map.withSplit(new PartitionSplit(partition, Bytes.wrap(cut), firstChild)));
  }

  private static boolean isInside(byte[] cut, PartitionMap map, int place) {
    return map.range(place).contains(cut) && !map.range(place).start().equals(Bytes.wrap(cut));
  }

  /** Whether a key may lie within an item collection, whose local index rows must stay together. */
  private static boolean divides(byte[] cut) {
    return cut.length > ItemKeyFormat.partitionKeyLengthOffset() + Short.BYTES
        && cut.length > ItemKeyFormat.sortKeyOffset(cut);
  }

  /** Whether something is to be done for splits that were begun. */
  static boolean isUnfinished(TableDescriptor table) {
    return pending(table) != null || hasLeftOver(table);
  }

  /** Whether an index has replaced partitions: nobody reads them, so they go at once. */
  private static boolean hasLeftOver(TableDescriptor table) {
    return table.derived().propagatedIndexes().stream()
        .anyMatch(index -> !index.partitionMap().retired().isEmpty());
  }

  /** The map of which a partition is being replaced; null if none is. */
  static @Nullable PartitionMap pending(TableDescriptor table) {
    if (table.partitionMap().split() != null) {
      return table.partitionMap();
    }
    for (PropagatedIndex index : table.derived().propagatedIndexes()) {
      if (index.partitionMap().split() != null) {
        return index.partitionMap();
      }
    }
    return null;
  }

  /**
   * Finishes what is planned, if the group is ready. Otherwise nothing has changed there, so that
   * the table can be changed in any way.
   *
   * @param next gets the table as it is then stored
   */
  void settle(
      Turn turn, TableDescriptor table, Consumer<TableDescriptor> next, Consumer<StepOutcome> end) {
    PartitionMap map = pending(table);
    if (map == null) {
      if (hasLeftOver(table)) {
        removeUnused(turn, table, next, end);
      } else {
        next.accept(table);
      }
      return;
    }
    TableDescriptor divided = table.withMap(map.divided(turn.writer().wallMillis()));
    Consumer<Outcome> counted =
        outcome -> {
          if (outcome instanceof Outcome.NotReady) {
            count(table, map, divided);
            next.accept(table);
          } else {
            replace(turn, new Replacement(table, map, divided, next, end), ATTEMPTS_MAX);
          }
        };
    submit(
        map,
        divided,
        /* isCountedOnly= */ true,
        outcome -> turn.then(() -> counted.accept(outcome)));
  }

  /**
   * What is known when everything is counted.
   *
   * @param map of which a partition is replaced
   * @param divided the table afterwards
   */
  private record Replacement(
      TableDescriptor table,
      PartitionMap map,
      TableDescriptor divided,
      Consumer<TableDescriptor> next,
      Consumer<StepOutcome> end) {}

  /** The group may need a moment until the global indexes have all changes of the partition. */
  private void replace(Turn turn, Replacement replacement, int attemptsLeft) {
    submit(
        replacement.map,
        replacement.divided,
        /* isCountedOnly= */ false,
        outcome -> turn.then(() -> replaced(turn, replacement, outcome, attemptsLeft)));
  }

  private void replaced(Turn turn, Replacement replacement, Outcome outcome, int attemptsLeft) {
    TableDescriptor table = replacement.table;
    switch (outcome) {
      case Outcome.Applied _ -> {
        TableDescriptor divided = replacement.divided;
        PartitionSplit split = Objects.requireNonNull(replacement.map.split());
        TableDescriptor stored = divided.withDerived(withPositions(divided.derived(), split));
        jobs.endBackfills(stored);
        jobs.store(
            turn,
            stored,
            StepOutcome.then(
                () -> {
                  LOGGER.info(
                      "a partition of {}table {} was split: there are {} now",
                      replacement.map.tableId() == table.tableId() ? "" : "an index of ",
                      table.name(),
                      replacement.map.partitions().size() + 1);
                  removeUnused(turn, stored, replacement.next, replacement.end);
                },
                replacement.end));
      }
      case Outcome.NotReady _ -> {
        if (attemptsLeft > 0) {
          scheduler.schedule(
              () -> turn.then(() -> replace(turn, replacement, attemptsLeft - 1)),
              ATTEMPT_PAUSE_MILLIS);
        } else {
          scheduler.schedule(() -> jobs.goOn(table.name()), RETRY_MILLIS);
          replacement.next.accept(table);
        }
      }
      case Outcome.WrongPartition _, Outcome.Damaged _ -> {
        TableDescriptor without = table.withMap(replacement.map.withSplit(null));
        jobs.store(
            turn,
            without,
            StepOutcome.then(() -> replacement.next.accept(without), replacement.end));
      }
      default -> replacement.end.accept(new StepOutcome.Unavailable(outcome.toString()));
    }
  }

  private void submit(
      PartitionMap map,
      TableDescriptor divided,
      boolean isCountedOnly,
      Consumer<Outcome> callback) {
    PartitionId parent = Objects.requireNonNull(map.split()).parent();
    int place = map.placeOf(parent);
    PropagatedIndex index = divided.derived().propagatedIndex(map.tableId());
    PartitionMap next = index == null ? divided.partitionMap() : index.partitionMap();
    RetiredPartition retired =
        next.retired().stream()
            .filter(partition -> partition.placement().partition().equals(parent))
            .findFirst()
            .orElseThrow();
    groups
        .group(map.partitions().get(place).group())
        .submit(
            index == null
                ? new SplitPartition(
                    divided.retiredDescriptor(retired),
                    divided.partitionDescriptor(place),
                    divided.partitionDescriptor(place + 1),
                    isCountedOnly,
                    callback)
                : new SplitPartition(
                    divided.retiredIndexDescriptor(index, retired),
                    divided.indexPartitionDescriptor(index, place),
                    divided.indexPartitionDescriptor(index, place + 1),
                    isCountedOnly,
                    callback));
  }

  /** Asks the group until it has counted; the table can change meanwhile. */
  private void count(TableDescriptor table, PartitionMap map, TableDescriptor divided) {
    if (counted.add(table.name())) {
      countOn(table, map, divided, COUNTING_POLL.initialMillis());
    }
  }

  private void countOn(
      TableDescriptor table, PartitionMap map, TableDescriptor divided, long pauseMillis) {
    submit(
        map,
        divided,
        /* isCountedOnly= */ true,
        outcome -> {
          if (outcome instanceof Outcome.NotReady) {
            scheduler.schedule(
                () -> countOn(table, map, divided, COUNTING_POLL.nextMillis(pauseMillis)),
                pauseMillis);
          } else {
            counted.remove(table.name());
            scheduler.schedule(
                () -> jobs.goOn(table.name()),
                outcome instanceof Outcome.Applied ? 0 : RETRY_MILLIS);
          }
        });
  }

  /** The children continue a backfill where their parent was. */
  private static DerivedData withPositions(DerivedData derived, PartitionSplit split) {
    List<BackfillPosition> positions = new ArrayList<>();
    for (BackfillPosition position : derived.backfills()) {
      if (position.partition().equals(split.parent())) {
        PartitionId upper = new PartitionId(split.firstChild().value() + 1);
        Bytes last = position.lastKey();
        boolean isInUpper = last != null && last.compareTo(split.cut()) >= 0;
        positions.add(
            new BackfillPosition(
                position.purpose(),
                split.firstChild(),
                last,
                position.itemsDone(),
                position.finished()));
        positions.add(
            new BackfillPosition(
                position.purpose(), upper, isInUpper ? last : null, 0, position.finished()));
      } else {
        positions.add(position);
      }
    }
    return derived.withBackfills(positions);
  }

  /** Removes replaced partitions that no stream and no index reads: those of indexes always. */
  private void removeUnused(
      Turn turn, TableDescriptor table, Consumer<TableDescriptor> next, Consumer<StepOutcome> end) {
    long now = turn.writer().expiryMillis();
    List<RetiredPartition> unasked =
        table.partitionMap().retired().stream().filter(each -> each.askedUntil() <= now).toList();
    List<PartitionInstaller.Placed> retired =
        PartitionInstaller.allRetired(
            table.withPartitionMap(table.partitionMap().withRetired(unasked)));
    groups.look(
        retired,
        installed -> {
          List<PartitionInstaller.Placed> unused =
              retired.stream()
                  .filter(partition -> installed.isDrained(partition.descriptor().id()))
                  .toList();
          groups.remove(
              unused,
              outcome ->
                  turn.then(() ->
                      StepOutcome.then(() -> forget(turn, table, unused, next, end), end)
                          .accept(outcome)));
        },
        outcome -> turn.then(() -> end.accept(outcome)));
  }

  private void forget(
      Turn turn,
      TableDescriptor table,
      List<PartitionInstaller.Placed> unused,
      Consumer<TableDescriptor> next,
      Consumer<StepOutcome> end) {
    Set<PartitionId> ids = ConcurrentHashMap.newKeySet();
    unused.forEach(partition -> ids.add(partition.descriptor().id()));
    TableDescriptor kept = table.withMap(without(table.partitionMap(), ids));
    for (PropagatedIndex index : table.derived().propagatedIndexes()) {
      kept = kept.withMap(without(index.partitionMap(), ids));
    }
    TableDescriptor last = kept;
    if (ids.isEmpty()) {
      next.accept(last);
    } else {
      jobs.store(turn, last, StepOutcome.then(() -> next.accept(last), end));
    }
  }

  private static PartitionMap without(PartitionMap map, Set<PartitionId> ids) {
    return map.withRetired(
        map.retired().stream()
            .filter(partition -> !ids.contains(partition.placement().partition()))
            .toList());
  }
}
