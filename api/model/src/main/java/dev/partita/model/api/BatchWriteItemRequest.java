package dev.partita.model.api;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * BatchWriteItem: writes by table.
 *
 * @param toleratedIndexes as for {@link PutItemRequest}
 */
public record BatchWriteItemRequest(
    Map<String, List<WriteRequest>> requestItems,
    @Nullable ReturnConsumedCapacity returnConsumedCapacity,
    @Nullable ReturnItemCollectionMetrics returnItemCollectionMetrics,
    Set<String> toleratedIndexes)
    implements ApiRequest {

  /** A request as AWS knows it. */
  public BatchWriteItemRequest(
      Map<String, List<WriteRequest>> requestItems,
      @Nullable ReturnConsumedCapacity returnConsumedCapacity,
      @Nullable ReturnItemCollectionMetrics returnItemCollectionMetrics) {
    this(requestItems, returnConsumedCapacity, returnItemCollectionMetrics, Set.of());
  }

  /** A copy that tolerates these indexes. */
  public BatchWriteItemRequest tolerating(Set<String> indexes) {
    return new BatchWriteItemRequest(
        requestItems, returnConsumedCapacity, returnItemCollectionMetrics, indexes);
  }
}
