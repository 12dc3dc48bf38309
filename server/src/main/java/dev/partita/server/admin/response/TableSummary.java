package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import dev.partita.json.JsonRecord.Unknown;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table in the status of a node.
 *
 * @param items in the replicas of this node; null if one of them is damaged
 * @param globalIndexes their statuses by name; null if there are none
 */
public record TableSummary(
    @Name("TableName") String name,
    @Name("TableStatus") String status,
    @Nullable Long items,
    @Nullable Long itemBytes,
    @Nullable Map<String, String> globalIndexes,
    @Nullable Long indexLagChanges,
    @Unknown Map<String, Object> unknown)
    implements JsonRecord {}
