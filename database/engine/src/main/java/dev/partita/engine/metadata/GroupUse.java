package dev.partita.engine.metadata;

import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.Membership;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which groups the catalog's tables name. A table can begin to name only a ready group, so a
 * draining group that no table names stays unused.
 */
public final class GroupUse {
  private GroupUse() {}

  /** The groups that any table, live or deleted, names. Reads all partition maps. */
  public static Set<ReplicationGroupId> all(TableCatalog catalog) {
    Set<ReplicationGroupId> groups = new HashSet<>();
    // In this order, a table that is deleted meanwhile is not missed.
    catalog.allTables().values().forEach(table -> groups.addAll(of(table)));
    catalog.deletedTables().all().forEach(deleted -> groups.addAll(of(deleted.table())));
    return groups;
  }

  /** Whether storing {@code table} over {@code stored} adds only ready groups. */
  static boolean isAllowed(
      Membership membership, @Nullable TableDescriptor stored, TableDescriptor table) {
    if (membership.statuses().isEmpty()) {
      return true;
    }
    Set<ReplicationGroupId> notReady = of(table);
    notReady.removeIf(group -> membership.state(group.value()) == GroupStatus.State.READY);
    return notReady.isEmpty() || (stored != null && of(stored).containsAll(notReady));
  }

  private static Set<ReplicationGroupId> of(TableDescriptor table) {
    Set<ReplicationGroupId> groups = new HashSet<>();
    Stream.concat(
            Stream.of(table.partitionMap()),
            table.derived().propagatedIndexes().stream().map(PropagatedIndex::partitionMap))
        .forEach(map -> add(map, groups));
    return groups;
  }

  private static void add(PartitionMap map, Set<ReplicationGroupId> groups) {
    map.withShards().forEach(partition -> groups.add(partition.group()));
    map.moves().forEach(move -> groups.addAll(List.of(move.source(), move.target())));
  }
}
