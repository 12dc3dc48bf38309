package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/** GetShardIterator. Only two of the iterator types have a sequence number. */
public record GetShardIteratorRequest(
    String streamArn,
    String shardId,
    ShardIteratorType shardIteratorType,
    @Nullable String sequenceNumber)
    implements ApiRequest {}
