package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.mapOf;

import dev.partita.json.RecordCodec;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table in the status of a node.
 *
 * @param items in the replicas of this node; null if one of them is damaged
 * @param globalIndexes their statuses by name; null if there are none
 */
public record TableSummary(
    String name,
    String status,
    @Nullable Long items,
    @Nullable Long itemBytes,
    @Nullable Map<String, String> globalIndexes,
    @Nullable Long indexLagChanges,
    Map<String, Object> unknown) {
  public static final RecordCodec<TableSummary> CODEC =
      new RecordCodec<>(json ->
          new TableSummary(
              json.member("TableName", TEXT, TableSummary::name),
              json.member("TableStatus", TEXT, TableSummary::status),
              json.optional("Items", NUMBER, TableSummary::items),
              json.optional("ItemBytes", NUMBER, TableSummary::itemBytes),
              json.optional("GlobalIndexes", mapOf(TEXT), TableSummary::globalIndexes),
              json.optional("IndexLagChanges", NUMBER, TableSummary::indexLagChanges),
              json.unknown(TableSummary::unknown)));
}
