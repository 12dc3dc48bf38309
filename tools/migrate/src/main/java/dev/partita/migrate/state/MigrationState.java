package dev.partita.migrate.state;

import dev.partita.json.JsonRecord;
import java.util.List;

/**
 * What a state directory is about.
 *
 * @param from the side that the user named as the source, also after a reversal
 * @param tables in the present direction
 * @param acceptedOmissions what the plan named as left out
 */
public record MigrationState(
    Side from,
    Side to,
    Pace pace,
    Selection selection,
    List<TablePair> tables,
    boolean isReversed,
    boolean isFinished,
    List<String> acceptedOmissions)
    implements JsonRecord {

  /** The side that is read. */
  public Side source() {
    return isReversed ? to : from;
  }

  /** The side that is written. */
  public Side target() {
    return isReversed ? from : to;
  }

  /** Whether changes are being carried. */
  public boolean follows() {
    return !selection.once() && !isFinished;
  }

  /** The state after the last change. */
  public MigrationState finished() {
    return new MigrationState(
        from, to, pace, selection, tables, isReversed, true, acceptedOmissions);
  }

  /** The state in which changes flow back. */
  public MigrationState reversed(List<TablePair> reversedTables) {
    return new MigrationState(
        from, to, pace, selection, reversedTables, true, false, acceptedOmissions);
  }
}
