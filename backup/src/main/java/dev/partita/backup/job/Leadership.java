package dev.partita.backup.job;

import dev.partita.engine.metadata.TableCatalog;
import java.io.IOException;

/**
 * One uninterrupted leadership of the metadata group on this node.
 *
 * <p>A request first changes the catalog and then stores a record, and a new leader rolls back a
 * change that has no record. A deposed leader can still write records, so both the request and the
 * rollback must {@link #confirm} their leadership after they access the record.
 */
public final class Leadership {
  private final TableCatalog catalog;
  private final long number;

  /** The latest leadership, which may have ended. */
  public Leadership(TableCatalog catalog) {
    this.catalog = catalog;
    this.number = catalog.leaderships();
  }

  /** Whether it lasts, as far as this node knows. Does not block. */
  public boolean isCurrent() {
    return catalog.isLed() && catalog.leaderships() == number;
  }

  /** Throws unless it has certainly lasted until this call. May wait for the lease. */
  public void confirm() throws IOException {
    if (!catalog.isUpToDate() || !isCurrent()) {
      throw new IOException("the leader of the metadata group has changed");
    }
  }
}
