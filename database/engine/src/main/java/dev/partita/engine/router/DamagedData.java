package dev.partita.engine.router;

import dev.partita.base.Bytes;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.item.KeyText;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DamagedRange;
import dev.partita.storage.format.DamagedValueException;
import dev.partita.storage.format.ItemKeyFormat;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;

/** Describes, in terms of tables and keys, what cannot be read because a file is damaged. */
public final class DamagedData {
  private final TableCatalog catalog;

  /** Names the tables of {@code catalog}. */
  public DamagedData(TableCatalog catalog) {
    this.catalog = catalog;
  }

  /**
   * What cannot be read, such as "items of table Orders (in a scan those from id=a to id=b)".
   *
   * @param damage a {@link DamagedFileException} or a {@link DamagedValueException}
   */
  public String describe(RuntimeException damage) {
    if (damage instanceof DamagedValueException value) {
      return "the item " + text(value.key()) + " of " + owner(ColumnFamily.ITEMS, value.key());
    }
    DamagedRange range = damage instanceof DamagedFileException file ? file.range() : null;
    return range == null ? "data" : describe(range);
  }

  /** As above, for a range of keys that cannot be read. */
  public String describe(DamagedRange range) {
    Set<String> owners = new LinkedHashSet<>();
    owners.add(owner(range.family(), range.after()));
    owners.add(owner(range.family(), range.before()));
    owners.remove("");
    return noun(range.family())
        + (owners.isEmpty() ? "" : " of ")
        + String.join(" and ", owners)
        + (range.family() == ColumnFamily.ITEMS ? place(range) : "");
  }

  private static String noun(ColumnFamily family) {
    return switch (family) {
      case META -> "counts";
      case ITEMS -> "items";
      case LOCAL_INDEX_ROWS -> "rows of local indexes";
      case CHANGES -> "recorded changes";
      case EXPIRY -> "times of expiry";
      case TRANSACTIONS -> "transactions";
    };
  }

  private String place(DamagedRange range) {
    String first = text(range.after());
    String last = text(range.before());
    return first.isEmpty() && last.isEmpty()
        ? ""
        : " (in a scan those"
            + (first.isEmpty() ? "" : " from " + first)
            + (last.isEmpty() ? "" : " to " + last)
            + ")";
  }

  /** The table or index to which a key belongs; empty if there is none. */
  private String owner(ColumnFamily family, Bytes key) {
    return switch (family) {
      case ITEMS, LOCAL_INDEX_ROWS -> owner(key, false);
      case CHANGES -> owner(key, true);
      case EXPIRY -> {
        // Behind the partition and the second comes the key of an item.
        int before = Math.min(key.size(), 2 * Long.BYTES);
        yield owner(Bytes.copyOf(key.array(), before, key.size() - before), false);
      }
      case META -> {
        // Behind the kind of the record comes the key of an item collection, or a partition.
        Bytes rest = key.size() == 0 ? key : Bytes.copyOf(key.array(), 1, key.size() - 1);
        String collection = owner(rest, false);
        yield collection.isEmpty() ? owner(rest, true) : collection;
      }
      case TRANSACTIONS -> "";
    };
  }

  private String owner(Bytes key, boolean isPartition) {
    for (TableDescriptor table : catalog.allTables().values()) {
      if (isPartition ? holds(table.partitionMap(), key) : table.tableId() == tableId(key)) {
        return "table " + table.name();
      }
      for (PropagatedIndex index : table.derived().propagatedIndexes()) {
        if (!isPartition && index.number() == tableId(key)) {
          return "index " + index.name() + " of table " + table.name();
        }
      }
    }
    return "";
  }

  private static int tableId(Bytes key) {
    return key.size() < Integer.BYTES ? 0 : ItemKeyFormat.tableId(key.array());
  }

  private static boolean holds(PartitionMap map, Bytes key) {
    return key.size() >= Long.BYTES
        && map.partitions().stream()
            .map(PartitionPlacement::partition)
            .anyMatch(new PartitionId(ByteBuffer.wrap(key.array()).getLong())::equals);
  }

  /** The attributes of an item's key; empty if it is none. */
  private String text(Bytes key) {
    TableDescriptor table = catalog.find(tableId(key));
    return table == null ? "" : KeyText.ofItem(table.keySchema(), key.array());
  }
}
