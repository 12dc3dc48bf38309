package dev.partita.server.migration;

import dev.partita.base.InvariantBrokenException;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyValueStore;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * Checks that the catalog and the directory agree on the groups. A group left out of the migration
 * would be misread if it were restored later.
 */
record GroupInventory(DataDirectory directory, Function<Path, KeyValueStore> stores) {
  /** Returns the number of groups, including the metadata group. Creates no group. */
  int verifiedCount() {
    List<Integer> present = directory.replicationGroupIds();
    int count = present.contains(0) ? countInCatalog(present) : 1;
    for (int group : present) {
      if (group >= count && hasItems(group)) {
        throw damaged(
            0, "the catalog is missing or does not list group " + group + ", which has items");
      }
    }
    return count;
  }

  private int countInCatalog(List<Integer> present) {
    Path path = directory.groupDirectory(0);
    try (KeyValueStore catalog = stores.apply(path)) {
      int count = 1 + CatalogConversion.dataGroupCount(catalog);
      for (int group = 1; group < count; group++) {
        // Without tables, the first start may have ended before it created every group.
        if (!present.contains(group) && CatalogConversion.hasTables(catalog)) {
          throw damaged(group, "the group or its CURRENT file is missing");
        }
      }
      return count;
    } catch (InvariantBrokenException damage) {
      throw Format1Migration.damaged(path, damage);
    }
  }

  private boolean hasItems(int group) {
    try (KeyValueStore store = stores.apply(directory.groupDirectory(group));
        Cursor items =
            store.cursor(ColumnFamily.ITEMS, new byte[0], new byte[0], Direction.FORWARD)) {
      return items.isValid();
    }
  }

  private DamagedFileException damaged(int group, String reason) {
    return new DamagedFileException(
        directory.path().resolve("groups/" + group).toString(),
        DamagedFileException.UNKNOWN_POSITION,
        reason,
        null);
  }
}
