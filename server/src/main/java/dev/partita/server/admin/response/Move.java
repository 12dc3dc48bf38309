package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Unknown;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The move of a partition to another group.
 *
 * @param indexName null for a partition of the table itself
 * @param newPartition the partition that the move creates, which identifies the move
 */
public record Move(
    String tableName,
    @Nullable String indexName,
    long partition,
    long newPartition,
    long source,
    long target,
    String phase,
    long bytesCopied,
    long bytesTotal,
    @Unknown Map<String, Object> unknown)
    implements JsonRecord {}
