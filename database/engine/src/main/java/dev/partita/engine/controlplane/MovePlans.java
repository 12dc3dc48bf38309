package dev.partita.engine.controlplane;

import dev.partita.engine.metadata.BackfillPosition;
import dev.partita.engine.metadata.CatalogWriter;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionMove;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Defects;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.TableStatus;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the jobs that move partitions change their table, in turn with all other changes of it. */
public final class MovePlans {
  private static final Logger LOGGER = LoggerFactory.getLogger(MovePlans.class);

  private final TableTurns turns;
  private final TableJobs jobs;

  MovePlans(TableTurns turns, TableJobs jobs) {
    this.turns = turns;
    this.jobs = jobs;
  }

  /**
   * Passes tables with unfinished moves to {@code listener}: when a leadership of the metadata
   * group begins, and after their changes. It must not block.
   */
  public void whenPending(Consumer<TableDescriptor> listener) {
    jobs.whenMoving(listener);
  }

  /**
   * Runs a task while nothing else changes the table. The task must call {@link Edit#end}.
   *
   * @param failed runs if the task throws, or if the control plane is closed
   */
  public void edit(String tableName, Consumer<Edit> task, Runnable failed) {
    boolean isAdded =
        turns.add(
            tableName,
            new TableTurns.Task() {
              @Override
              public void run(TableTurns.Turn turn) {
                task.accept(new Edit(tableName, turn));
              }

              @Override
              public void broken(RuntimeException defect) {
                LOGGER.error("failed to move a partition of table {}", tableName, defect);
                Defects.haltIfFatal("a partition move", defect);
                failed.run();
              }
            });
    if (!isAdded) {
      failed.run();
    }
  }

  /** A turn of a table. */
  public final class Edit {
    private final String tableName;
    private final TableTurns.Turn turn;
    private final @Nullable TableDescriptor table;

    private Edit(String tableName, TableTurns.Turn turn) {
      this.tableName = tableName;
      this.turn = turn;
      this.table = turn.look();
    }

    /** The table when the turn began; null if there is none. */
    public @Nullable TableDescriptor table() {
      return table;
    }

    /** Of the leadership in which the table was read. */
    public CatalogWriter writer() {
      return turn.writer();
    }

    /**
     * Stores the table with a changed map, and ends the turn.
     *
     * @param failed gets the reason; the change may have been stored nevertheless
     */
    public void store(PartitionMap map, Runnable stored, Consumer<String> failed) {
      store(Objects.requireNonNull(table).withMap(map), stored, failed);
    }

    /** Like {@link #store}, with the map in which the child of a move has replaced its parent. */
    public void storeMoved(
        int mapId, PartitionMove move, long tokensUntil, Runnable stored, Consumer<String> failed) {
      TableDescriptor before = Objects.requireNonNull(table);
      PartitionMap map = Objects.requireNonNull(before.map(mapId));
      long until = mapId == before.tableId() ? tokensUntil : 0; // No request writes to an index.
      TableDescriptor after = before.withMap(map.moved(move, writer().wallMillis(), until));
      List<BackfillPosition> positions =
          after.derived().backfills().stream().map(position -> inherited(position, move)).toList();
      jobs.endBackfills(after);
      store(after.withDerived(after.derived().withBackfills(positions)), stored, failed);
    }

    private void store(TableDescriptor changed, Runnable stored, Consumer<String> failed) {
      jobs.store(
          turn,
          changed,
          outcome -> {
            jobs.goOn(tableName); // Its other jobs may have waited for this.
            end();
            switch (outcome) {
              case StepOutcome.Done _ -> stored.run();
              case StepOutcome.Unavailable(String reason) -> failed.accept(reason);
            }
          });
    }

    /** Ends the turn. May be repeated. */
    public void end() {
      turn.end();
    }
  }

  private static BackfillPosition inherited(BackfillPosition position, PartitionMove move) {
    return position.partition().equals(move.parent())
        ? new BackfillPosition(
            position.purpose(),
            move.child(),
            position.lastKey(),
            position.itemsDone(),
            position.finished())
        : position;
  }

  static boolean hasMoves(TableDescriptor table) {
    return table.maps().stream().anyMatch(map -> !map.moves().isEmpty());
  }

  /** Whether partitions are to be deleted that must first finish or abandon their moves. */
  static boolean delayDeletion(TableDescriptor table) {
    return table.status() == TableStatus.DELETING
        ? hasMoves(table)
        : table.derived().propagatedIndexes().stream()
            .anyMatch(index ->
                index.status() == IndexStatus.DELETING && !index.partitionMap().moves().isEmpty());
  }
}
