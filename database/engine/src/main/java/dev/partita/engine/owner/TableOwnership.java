package dev.partita.engine.owner;

import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Ownership;
import java.io.IOException;

/** One period in which this node runs the background work of a table. */
public interface TableOwnership extends Ownership {
  /** The table's feed, whose subscriptions the owner can edit. */
  TableFeed feed(TableDescriptor table);

  /**
   * Throws if another node may have taken over through an election. Unlike {@link #confirm}, it
   * calls no other node while the lease is valid, and may miss a recent change of the catalog.
   */
  void checkLease() throws IOException;
}
