package dev.partita.model.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Capacity units that one operation used on one table and its indexes.
 *
 * <p>TOTAL includes only {@code capacityUnits}, the sum; INDEXES adds {@code table} and the indexes
 * by name. Only transactions and PartiQL include the read and write parts.
 */
public record ConsumedCapacity(
    String tableName,
    double capacityUnits,
    @Nullable Double readCapacityUnits,
    @Nullable Double writeCapacityUnits,
    @Nullable Capacity table,
    @Nullable Map<String, Capacity> localSecondaryIndexes,
    @Nullable Map<String, Capacity> globalSecondaryIndexes,
    @Nullable Map<String, Double> vectorWriteRequestBytes) {

  /** Capacity of an operation that changed no vector index. */
  public ConsumedCapacity(
      String tableName,
      double capacityUnits,
      @Nullable Double readCapacityUnits,
      @Nullable Double writeCapacityUnits,
      @Nullable Capacity table,
      @Nullable Map<String, Capacity> localSecondaryIndexes,
      @Nullable Map<String, Capacity> globalSecondaryIndexes) {
    this(
        tableName,
        capacityUnits,
        readCapacityUnits,
        writeCapacityUnits,
        table,
        localSecondaryIndexes,
        globalSecondaryIndexes,
        null);
  }

  /** Capacity of an operation that used no index, without the read and write parts. */
  public ConsumedCapacity(String tableName, double capacityUnits, @Nullable Capacity table) {
    this(tableName, capacityUnits, null, null, table, null, null);
  }
}
