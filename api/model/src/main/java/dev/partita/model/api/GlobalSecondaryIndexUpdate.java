package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/** One change to the global indexes of a table. A valid request sets exactly one member. */
public record GlobalSecondaryIndexUpdate(
    @Nullable Update update, @Nullable GlobalSecondaryIndex create, @Nullable Delete delete) {

  /** Changes the throughput of an existing index. */
  public record Update(
      String indexName,
      @Nullable ProvisionedThroughput provisionedThroughput,
      @Nullable OnDemandThroughput onDemandThroughput,
      @Nullable WarmThroughput warmThroughput) {}

  /** Deletes an index. */
  public record Delete(String indexName) {}
}
