package dev.partita.engine.router;

import dev.partita.engine.group.LocalIndexCounters;
import dev.partita.engine.group.PartitionCounters;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How much is in the partitions of a table and its indexes. */
public record TableCounts(Map<PartitionId, PartitionCounters> byPartition) {
  /** Those of a table that does not exist yet. */
  public static final TableCounts NONE = new TableCounts(Map.of());

  /** The counts of a table or global index over all its partitions. */
  public PartitionCounters of(PartitionMap map) {
    long items = 0;
    long bytes = 0;
    Map<Integer, LocalIndexCounters> localIndexes = new TreeMap<>();
    for (PartitionPlacement placement : map.partitions()) {
      PartitionCounters counters = byPartition.get(placement.partition());
      if (counters != null) {
        items += counters.itemCount();
        bytes += counters.itemBytes();
        for (LocalIndexCounters index : counters.localIndexes()) {
          localIndexes.merge(index.number(), index, LocalIndexCounters::plus);
        }
      }
    }
    return new PartitionCounters(items, bytes, 0, List.copyOf(localIndexes.values()));
  }
}
