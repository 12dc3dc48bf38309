package dev.partita.engine.router;

import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;

/**
 * The reads of one table and kind, which take turns with all others. So a table's scans delay
 * neither its other reads nor those of other tables.
 */
public record ReadFlow(int tableId, Kind kind) {
  /** The id of reads that belong to no table, or to several. */
  public static final int NO_TABLE = 0;

  /** Reads that take similarly long. */
  public enum Kind {
    ITEMS,
    QUERY,
    SCAN,
    STREAM,
    FIGURES
  }

  /** Reads of records of streams. */
  public static final ReadFlow STREAMS = new ReadFlow(NO_TABLE, Kind.STREAM);

  /** Reads of what is known of partitions, for descriptions of tables and streams. */
  public static final ReadFlow FIGURES = new ReadFlow(NO_TABLE, Kind.FIGURES);

  /** Batches of statements, whose items may lie in several tables. */
  public static final ReadFlow STATEMENTS = new ReadFlow(NO_TABLE, Kind.ITEMS);

  /** Reads of items whose keys are known. */
  public static ReadFlow items(TableDescriptor table) {
    return new ReadFlow(table.tableId(), Kind.ITEMS);
  }

  /** Pages of queries. */
  public static ReadFlow query(TableDescriptor table) {
    return new ReadFlow(table.tableId(), Kind.QUERY);
  }

  /** Pages of scans. */
  public static ReadFlow scan(TableDescriptor table) {
    return new ReadFlow(table.tableId(), Kind.SCAN);
  }

  /** Pages of a range: those of a query if it is within one item collection, else of a scan. */
  public static ReadFlow of(KeyRange range) {
    Kind kind = ItemKeyFormat.hasOneHash(range) ? Kind.QUERY : Kind.SCAN;
    return new ReadFlow(ItemKeyFormat.tableId(range.start().array()), kind);
  }
}
