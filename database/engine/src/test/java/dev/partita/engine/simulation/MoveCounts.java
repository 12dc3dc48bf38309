package dev.partita.engine.simulation;

import dev.partita.engine.move.MoveEnding;
import dev.partita.engine.move.MovePhase;
import java.util.EnumSet;
import java.util.Set;

/** What happened to moves of partitions. */
final class MoveCounts {
  int ofTables;
  int ofIndexes;
  int abandoned;

  /** The phases in which a crash met a move. */
  final Set<MovePhase> crashedIn = EnumSet.noneOf(MovePhase.class);

  void add(MoveEnding ending) {
    if (ending.result() != MoveEnding.Result.COMPLETED) {
      abandoned++;
    } else if (ending.move().indexName() == null) {
      ofTables++;
    } else {
      ofIndexes++;
    }
  }

  /** Adds another run's. */
  void add(MoveCounts other) {
    ofTables += other.ofTables;
    ofIndexes += other.ofIndexes;
    abandoned += other.abandoned;
    crashedIn.addAll(other.crashedIn);
  }

  @Override
  public String toString() {
    return "%d table and %d index partitions moved, %d moves abandoned, crashes in %s"
        .formatted(ofTables, ofIndexes, abandoned, crashedIn);
  }
}
