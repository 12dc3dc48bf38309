package dev.partita.engine.router;

import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.StaleReads.PastState;
import org.jspecify.annotations.Nullable;

/** Stale reads for other nodes, which name a table by the id in its keys. */
public record StaleTables(StaleReads staleReads, TableCatalog catalog) {

  /**
   * What the next eventually consistent read of a table sees; null for the present, as always for
   * global indexes, whose ids no table has. To be closed.
   */
  public @Nullable PastState state(ReplicationGroup group, int tableId) {
    TableDescriptor table = catalog.find(tableId);
    return table == null ? null : staleReads.state(group, table.name());
  }
}
