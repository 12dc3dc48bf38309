package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/** Limits DescribeStream to the shards with this parent. */
public record ShardFilter(@Nullable ShardFilterType type, @Nullable String shardId) {}
