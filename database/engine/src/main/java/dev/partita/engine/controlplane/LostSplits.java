package dev.partita.engine.controlplane;

import dev.partita.base.Bytes;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.RetiredPartition;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Recovers splits that a group has applied but the catalog has lost, as can happen with
 * asynchronous durability, and moves that a forced recovery of the metadata group has lost. The
 * retired partition cannot be installed again, so the map must name its successors. Only local
 * replicas are examined.
 */
record LostSplits(Groups groups) {
  /** The table with the partitions that its groups have; an equal table if nothing was lost. */
  TableDescriptor recover(TableDescriptor table, long nowMillis) {
    TableDescriptor recovered = table.withPartitionMap(recover(table.partitionMap(), nowMillis));
    for (PropagatedIndex index : table.derived().propagatedIndexes()) {
      PartitionMap map = recover(index.partitionMap(), nowMillis);
      if (!map.equals(index.partitionMap())) {
        recovered =
            recovered.withDerived(recovered.derived().withIndex(index.withPartitionMap(map)));
      }
    }
    return recovered;
  }

  private PartitionMap recover(PartitionMap map, long nowMillis) {
    List<PartitionPlacement> live = new ArrayList<>();
    List<RetiredPartition> retired = new ArrayList<>(map.retired());
    for (int place = 0; place < map.partitions().size(); place++) {
      PartitionPlacement placement = map.partitions().get(place);
      List<PartitionPlacement> successors =
          map.moveOf(placement.partition()) == null
              ? successors(placement, map.range(place))
              : List.of();
      if (successors.isEmpty()) {
        live.add(placement);
      } else {
        live.addAll(successors);
        retired.add(new RetiredPartition(placement, nowMillis));
      }
    }
    if (live.equals(map.partitions())
        || (map.split() != null && live.equals(map.divided(nowMillis).partitions()))) {
      return map;
    }
    retired.sort(Comparator.comparingLong(each -> each.placement().partition().value()));
    return new PartitionMap(
        map.tableId(), List.copyOf(live), List.copyOf(retired), null, map.moves());
  }

  private List<PartitionPlacement> successors(PartitionPlacement placement, KeyRange range) {
    ReplicationGroup group = groups.here(placement.group());
    PartitionDescriptor present = group == null ? null : group.descriptor(placement.partition());
    if (group == null || (present != null && !present.range().isEmpty())) {
      return List.of();
    }
    NavigableMap<Bytes, PartitionPlacement> found = new TreeMap<>();
    Map<Bytes, Bytes> ends = new HashMap<>();
    for (ReplicationGroup holder : groups.all()) {
      for (PartitionDescriptor other : holder.partitions()) {
        if (other.succeeds(placement.partition(), range)) {
          Bytes start = other.range().start();
          found.put(start, PartitionPlacement.from(other.id(), holder.id(), start.array()));
          ends.put(start, other.range().end());
        }
      }
    }
    // A map must not give a successor keys that have moved to a group without a local replica.
    Bytes covered = range.start();
    for (Bytes start : found.keySet()) {
      covered = start.equals(covered) ? ends.getOrDefault(start, covered) : covered;
    }
    return covered.equals(range.end()) ? List.copyOf(found.values()) : List.of();
  }
}
