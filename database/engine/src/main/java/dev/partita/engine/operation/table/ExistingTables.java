package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.OperationErrors;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.TableStatus;

/** Finds the tables that requests about tables name. */
final class ExistingTables {
  private ExistingTables() {}

  /**
   * The table of a name, whatever its status.
   *
   * @throws ApiException if there is none
   */
  static TableDescriptor find(RequestRouter router, String tableName) {
    TableDescriptor table = router.find(tableName);
    if (table == null) {
      throw OperationErrors.tableNotFound(tableName);
    }
    return table;
  }

  /** Like {@link #find}, but as on AWS a table that is being restored or imported is not found. */
  static TableDescriptor findLoaded(RequestRouter router, String tableName) {
    TableDescriptor table = find(router, tableName);
    if (table.derived().load() != null) {
      throw OperationErrors.tableNotFound(tableName);
    }
    return table;
  }

  /** Refuses to change a table that is being made, changed or deleted. */
  static void checkChangeable(TableDescriptor table) {
    if (table.status() != TableStatus.ACTIVE) {
      throw new ApiException(
          new ApiError(
              ErrorType.RESOURCE_IN_USE,
              "Attempt to change a resource which is still in use: Table is being "
                  + (switch (table.status()) {
                    case CREATING -> "created";
                    case DELETING -> "deleted";
                    case UPDATING,
                        ACTIVE,
                        INACCESSIBLE_ENCRYPTION_CREDENTIALS,
                        ARCHIVING,
                        ARCHIVED ->
                        "updated";
                  })
                  + ": "
                  + table.name()));
    }
  }
}
