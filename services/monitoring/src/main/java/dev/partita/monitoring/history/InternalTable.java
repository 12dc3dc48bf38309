package dev.partita.monitoring.history;

import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.Database;

/** The {@link SystemTable} under its released name. */
public final class InternalTable extends SystemTable {
  /** Keeps records in {@code database}, which has the tables of {@code catalog}. */
  public InternalTable(Database database, TableCatalog catalog, ControlPlane controlPlane) {
    super(database, catalog, controlPlane);
  }
}
