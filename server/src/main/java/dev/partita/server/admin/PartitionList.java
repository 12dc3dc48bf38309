package dev.partita.server.admin;

import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * {@code GET cluster/partitions}: the partitions of a table and its global indexes. Those of a
 * group that does not respond are listed without sizes.
 */
record PartitionList(NodeParts parts) implements AdminCommand.Action {
  private static final int FIGURES_SECONDS_MAX = 3;
  private static final int CONFLICT = 409;

  /** By index name; the table's own map has an empty name. */
  private static Map<String, PartitionMap> maps(TableDescriptor table) {
    Map<String, PartitionMap> maps = new LinkedHashMap<>();
    maps.put("", table.partitionMap());
    table.derived().propagatedIndexes().forEach(each -> maps.put(each.name(), each.partitionMap()));
    return maps;
  }

  /** The id of the map that has a partition. */
  static int mapOf(TableDescriptor table, PartitionId partition) throws AdminException {
    for (PartitionMap map : maps(table).values()) {
      if (map.placeOf(partition) >= 0) {
        return map.tableId();
      }
    }
    throw new AdminException(
        CONFLICT,
        "table %s has no partition %s; a split or a move gives a partition a new number"
            .formatted(table.name(), partition.value()));
  }

  @Override
  public void run(AdminParameters parameters, AdminReply reply) throws AdminException {
    TableDescriptor table = Tables.serving(parts.catalog(), parameters.text("TableName"));
    Map<PartitionId, PartitionFigures> figures = new ConcurrentHashMap<>();
    List<CompletableFuture<?>> reads = new ArrayList<>();
    PartitionPlacement.byGroup(
            maps(table).values().stream().flatMap(map -> map.partitions().stream()).toList())
        .forEach((group, partitions) ->
            reads.add(
                parts
                    .groups()
                    .figures(Map.of(group, partitions), /* consistent= */ true)
                    .thenAccept(figures::putAll)));
    var _ =
        CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new))
            .orTimeout(FIGURES_SECONDS_MAX, TimeUnit.SECONDS)
            .whenComplete((_, _) -> reply.done(describe(table, figures)));
  }

  private static Map<String, Object> describe(
      TableDescriptor table, Map<PartitionId, PartitionFigures> figures) {
    List<Map<String, Object>> partitions = new ArrayList<>();
    maps(table)
        .forEach((index, map) -> {
          for (PartitionPlacement placement : map.partitions()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("Partition", placement.partition().value());
            if (!index.isEmpty()) {
              fields.put("IndexName", index);
            }
            fields.put("Group", placement.group().value());
            fields.put("FirstHash", HexFormat.of().toHexDigits(placement.firstHash()));
            PartitionFigures known = figures.get(placement.partition());
            if (known != null) {
              fields.put("Items", known.counters().itemCount());
              fields.put("ItemBytes", known.counters().itemBytes());
            }
            partitions.add(fields);
          }
        });
    Map<String, Object> response = new LinkedHashMap<>();
    response.put("TableName", table.name());
    response.put("Partitions", partitions);
    return response;
  }
}
