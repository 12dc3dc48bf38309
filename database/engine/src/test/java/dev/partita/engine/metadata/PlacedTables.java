package dev.partita.engine.metadata;

import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.ReplicationGroupId;
import java.util.List;
import java.util.Objects;

/** Puts tables as they are told into a catalog and their partitions into groups. */
public final class PlacedTables {
  private PlacedTables() {}

  /** Stores or replaces a table, and its partitions and those of its global indexes. */
  public static void place(TableDescriptor table, TableCatalog catalog, Groups groups) {
    for (int place = 0; place < table.partitions().size(); place++) {
      install(groups, table.partitions().get(place).group(), table.partitionDescriptor(place));
    }
    for (PropagatedIndex index : table.derived().propagatedIndexes()) {
      List<PartitionPlacement> partitions = index.partitionMap().partitions();
      for (int place = 0; place < partitions.size(); place++) {
        install(
            groups, partitions.get(place).group(), table.indexPartitionDescriptor(index, place));
      }
    }
    try {
      catalog.putAndWait(table);
    } catch (MetadataUnavailableException refused) {
      throw new IllegalStateException(refused);
    }
  }

  /** Forgets a table, not its partitions. */
  public static void forget(String name, TableCatalog catalog) {
    new CatalogWriter(catalog).remove(Objects.requireNonNull(catalog.find(name)), _ -> {});
  }

  private static void install(
      Groups groups, ReplicationGroupId group, PartitionDescriptor descriptor) {
    groups.find(group).submit(new GroupCommand.InstallPartition(descriptor, _ -> {}));
  }
}
