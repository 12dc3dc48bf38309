package dev.partita.inspect.trial;

import dev.partita.engine.feed.TableFeed;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The user's tables, as they are now. */
public interface StoredTables {
  /** The items of one table. */
  interface Items {
    /** As {@link TableFeed#scan}. */
    TableFeed.Page scan(byte @Nullable [] from) throws IOException;
  }

  /**
   * Null if there is no such table.
   *
   * @param label its name in the report, which differs in that of a test suite
   */
  @Nullable Items find(String label, String name);
}
