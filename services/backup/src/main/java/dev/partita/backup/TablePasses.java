package dev.partita.backup;

import dev.partita.engine.group.Groups;
import dev.partita.engine.group.Leadership;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.TableCatalog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which ticks a supervisor visits all tables: after a change of the catalog or of this
 * node's leaderships, and otherwise at a rate of tables that does not depend on their number. For
 * one thread.
 */
final class TablePasses {
  private static final long MILLIS_PER_TABLE = 2;

  private record State(long catalogVersion, List<Leadership> leaderships) {}

  private final TableCatalog catalog;
  private final Groups groups;
  private final long tickMillis;
  private @Nullable State last;
  private boolean hadChanged;
  private long skippedMillis;

  TablePasses(TableCatalog catalog, Groups groups, long tickMillis) {
    this.catalog = catalog;
    this.groups = groups;
    this.tickMillis = tickMillis;
  }

  /** Call it once in each tick. */
  boolean isDue() {
    State state =
        new State(
            catalog.version(),
            groups.all().stream()
                .filter(ReplicationGroup::isLeading)
                .map(ReplicationGroup::leadership)
                .toList());
    boolean hasChanged = !state.equals(last);
    skippedMillis += tickMillis;
    // The catalog's version grows slightly before its tables change, so a change counts twice.
    boolean isDue =
        hasChanged || hadChanged || skippedMillis >= MILLIS_PER_TABLE * catalog.allTables().size();
    last = state;
    hadChanged = hasChanged;
    if (isDue) {
      skippedMillis = 0;
    }
    return isDue;
  }
}
