package dev.partita.model.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** BatchWriteItem. Item collection metrics are grouped by table. */
public record BatchWriteItemResponse(
    Map<String, List<WriteRequest>> unprocessedItems,
    @Nullable List<ConsumedCapacity> consumedCapacity,
    @Nullable Map<String, List<ItemCollectionMetrics>> itemCollectionMetrics)
    implements ApiResponse {

  /** A response without the sizes of item collections. */
  public BatchWriteItemResponse(
      Map<String, List<WriteRequest>> unprocessedItems,
      @Nullable List<ConsumedCapacity> consumedCapacity) {
    this(unprocessedItems, consumedCapacity, null);
  }
}
