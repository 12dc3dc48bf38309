package dev.partita.engine.controlplane;

import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TimeToLive;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.TableStatus;
import dev.partita.model.api.TimeToLiveStatus;

/** The statuses of a table and its derived data before and after the steps of {@link TableJobs}. */
final class TableStatuses {
  private TableStatuses() {}

  /** The table once its change is complete. */
  static TableDescriptor settled(TableDescriptor table) {
    return table.withDerived(table.derived().settled()).withStatus(TableStatus.ACTIVE);
  }

  /** The table with the next status of its time to live. */
  static TableDescriptor withTimeToLive(
      TableDescriptor table, TimeToLive timeToLive, long itemCount) {
    TimeToLiveStatus status =
        switch (timeToLive.status()) {
          // Items that come now are marked as they are written; a backfill marks those that are
          // there.
          case ENABLING -> itemCount == 0 ? TimeToLiveStatus.ENABLED : TimeToLiveStatus.ENABLING;
          case DISABLING -> TimeToLiveStatus.DISABLED;
          case ENABLED, DISABLED -> timeToLive.status();
        };
    return table.withDerived(table.derived().withTimeToLive(timeToLive.withStatus(status)));
  }

  /** What a finished backfill changes. */
  static DerivedData finished(DerivedData derived, Backfill backfill) {
    PropagatedIndex index = derived.propagatedIndex(backfill.purpose());
    TimeToLive timeToLive = derived.timeToLive();
    if (index != null) {
      return derived.withIndex(index.withStatus(IndexStatus.ACTIVE, false));
    }
    return backfill.fillsIndex() || timeToLive == null
        ? derived
        : derived.withTimeToLive(timeToLive.withStatus(TimeToLiveStatus.ENABLED));
  }

  static boolean isNew(TableDescriptor table) {
    return table.status() == TableStatus.CREATING && !table.derived().isFilling();
  }

  /** Whether no job is left for the table. */
  static boolean isAtRest(TableDescriptor table) {
    TimeToLive timeToLive = table.derived().timeToLive();
    return table.status() == TableStatus.ACTIVE
        && !PartitionSplits.isUnfinished(table)
        && !MovePlans.hasMoves(table)
        && (timeToLive == null || !timeToLive.isChanging())
        && table.derived().propagatedIndexes().stream()
            .allMatch(index -> index.status() == IndexStatus.ACTIVE);
  }
}
