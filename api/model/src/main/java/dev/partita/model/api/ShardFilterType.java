package dev.partita.model.api;

/** The criterion of a {@link ShardFilter}. */
public enum ShardFilterType {
  CHILD_SHARDS
}
