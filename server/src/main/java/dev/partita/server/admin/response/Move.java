package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;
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
    Map<String, Object> unknown) {
  public static final RecordCodec<Move> CODEC =
      new RecordCodec<>(json ->
          new Move(
              json.member("TableName", TEXT, Move::tableName),
              json.optional("IndexName", TEXT, Move::indexName),
              json.member("Partition", NUMBER, Move::partition),
              json.member("NewPartition", NUMBER, Move::newPartition),
              json.member("Source", NUMBER, Move::source),
              json.member("Target", NUMBER, Move::target),
              json.member("Phase", TEXT, Move::phase),
              json.member("BytesCopied", NUMBER, Move::bytesCopied),
              json.member("BytesTotal", NUMBER, Move::bytesTotal),
              json.unknown(Move::unknown)));
}
