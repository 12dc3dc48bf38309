package dev.partita.engine.move;

import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import org.jspecify.annotations.Nullable;

/**
 * The state of a move.
 *
 * @param indexName null for a partition of the table itself
 * @param mapId the id of the table or global index in storage keys
 * @param child the partition's id in the target, which also identifies the move
 * @param bytesCopied of items and local index rows, by AWS's rules
 * @param bytesTotal the same in the source; 0 until the source has reported it
 */
public record MoveProgress(
    String tableName,
    @Nullable String indexName,
    int mapId,
    PartitionId partition,
    PartitionId child,
    ReplicationGroupId source,
    ReplicationGroupId target,
    MovePhase phase,
    long bytesCopied,
    long bytesTotal) {}
