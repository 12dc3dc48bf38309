package dev.partita.engine.operation.table.schema;

import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.TableStatus;
import java.util.Set;

/**
 * One index of a table, of whatever kind, is made or deleted at a time.
 *
 * @param created how many indexes a request makes
 * @param deleted the names of those that it deletes
 */
record OneIndexAtATime(TableDescriptor table, int created, Set<String> deleted) {

  /**
   * Checks that the request can be carried out now. Before the status of the table is looked at,
   * whose word would be less exact.
   */
  void check() {
    int changes = created + deleted.size();
    if (changes == 0) {
      return;
    }
    if (changes > 1) {
      throw oneAtATime();
    }
    for (PropagatedIndex index : table.derived().propagatedIndexes()) {
      switch (index.status()) {
        case CREATING -> {
          if (table.status() != TableStatus.CREATING) {
            checkMayInterrupt(index);
          }
        }
        case DELETING -> {
          if (deleted.contains(index.name())) {
            throw inUse(table, index, "Index is being deleted.");
          }
          throw oneAtATime();
        }
        case ACTIVE, UPDATING -> {}
      }
    }
  }

  /** An index that is being filled may be deleted. */
  private void checkMayInterrupt(PropagatedIndex index) {
    if (!deleted.contains(index.name())) {
      throw oneAtATime();
    }
    if (!index.backfilling()) {
      throw inUse(
          table,
          index,
          "Index creation is in resource allocation phase. Retry deletion during backfilling phase"
              + " or when the index is active.");
    }
  }

  private static ApiException oneAtATime() {
    return limitExceeded("Only 1 online index can be created or deleted simultaneously per table");
  }

  /** The error for a request that would exceed a limit of its table. */
  static ApiException limitExceeded(String detail) {
    return new ApiException(
        new ApiError(ErrorType.LIMIT_EXCEEDED, "Subscriber limit exceeded: " + detail));
  }

  /** The error for an index that cannot be changed now. */
  static ApiException inUse(TableDescriptor table, PropagatedIndex index, String detail) {
    return new ApiException(
        new ApiError(
            ErrorType.RESOURCE_IN_USE,
            "Attempt to change a resource which is still in use: "
                + detail
                + " Table: "
                + table.name()
                + " Index: "
                + index.name()));
  }
}
