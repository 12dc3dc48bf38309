package dev.partita.engine.operation;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.RequestRouter;

/** Finds the tables that requests for items name. */
public final class ServingTables {
  private ServingTables() {}

  /**
   * The table of a name.
   *
   * @throws dev.partita.model.api.ApiException if there is none whose items can be read and written
   */
  public static TableDescriptor find(RequestRouter router, String tableName) {
    TableDescriptor table = router.find(tableName);
    if (table == null || !table.servesItems()) {
      throw OperationErrors.resourceNotFound();
    }
    return table;
  }
}
