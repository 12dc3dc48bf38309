package dev.partita.engine.balance;

import org.jspecify.annotations.Nullable;

/**
 * A partition as the planner sees it.
 *
 * @param index null for a partition of the table itself
 * @param mapId the id of the table or global index
 * @param load capacity units per second; three read units count as one
 * @param dividesLoad whether a split would divide its load; false for one hot key
 * @param dividesBytes whether it can be split by size
 */
public record PartitionLoad(
    String table,
    @Nullable String index,
    int mapId,
    long id,
    long bytes,
    double load,
    boolean dividesLoad,
    boolean dividesBytes) {

  String name() {
    return "partition %d of %stable %s"
        .formatted(id, index == null ? "" : "index " + index + " of ", table);
  }
}
