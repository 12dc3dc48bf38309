package dev.partita.engine.salvage;

import dev.partita.base.Bytes;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Decides whose copy of an item counts. A move leaves copies in two groups, and so do replicas that
 * stopped at different times. The newest partition that holds the key wins.
 */
final class ItemOwners {
  /** By group, then by the first key. */
  private final Map<Integer, NavigableMap<Bytes, PartitionDescriptor>> partitions = new HashMap<>();

  private final Map<Integer, PartitionMap> moving;

  /** {@code moving} has the maps with unfinished moves, by table id. */
  ItemOwners(
      Map<ReplicationGroupId, List<PartitionDescriptor>> byGroup,
      Map<Integer, PartitionMap> moving) {
    this.moving = moving;
    byGroup.forEach((group, descriptors) -> {
      for (PartitionDescriptor partition : descriptors) {
        if (!partition.range().isEmpty()) {
          partitions
              .computeIfAbsent(group.value(), _ -> new TreeMap<>())
              .put(partition.range().start(), partition);
        }
      }
    });
  }

  /** Whether what {@code group} has under the key of an item is to be restored. */
  boolean owns(int group, byte[] key) {
    long newest = -1;
    int owner = group;
    Bytes wrapped = Bytes.wrap(key);
    for (Map.Entry<Integer, NavigableMap<Bytes, PartitionDescriptor>> its : partitions.entrySet()) {
      Map.Entry<Bytes, PartitionDescriptor> before = its.getValue().floorEntry(wrapped);
      if (before != null
          && before.getValue().range().contains(key)
          && before.getValue().id().value() > newest) {
        newest = before.getValue().id().value();
        owner = its.getKey();
      }
    }
    // No partition holds it in the middle of a move, or if a descriptor is damaged.
    PartitionMap map = newest < 0 ? moving.get(ItemKeyFormat.tableId(key)) : null;
    return (map == null ? owner : map.placement(key).group().value()) == group;
  }
}
