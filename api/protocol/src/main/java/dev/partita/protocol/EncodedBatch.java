package dev.partita.protocol;

import dev.partita.model.Item;
import dev.partita.model.ItemSizes;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.WriteRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps only the encoded form of a batch's items. Thousands of them may wait for a writer, and
 * their decoded attributes would be most of the objects that each garbage collection copies.
 */
final class EncodedBatch {
  private EncodedBatch() {}

  /** An equal request. Its values must be valid. */
  static BatchWriteItemRequest of(BatchWriteItemRequest batch) {
    Map<String, List<WriteRequest>> tables = new LinkedHashMap<>();
    batch
        .requestItems()
        .forEach((table, writes) -> {
          List<WriteRequest> encoded = new ArrayList<>(writes.size());
          writes.forEach(write -> encoded.add(of(write)));
          tables.put(table, encoded);
        });
    return new BatchWriteItemRequest(
        tables, batch.returnConsumedCapacity(), batch.returnItemCollectionMetrics());
  }

  private static WriteRequest of(WriteRequest write) {
    if (write instanceof WriteRequest.Put(Item item) && item.size() <= ItemSizes.ITEM_SIZE_MAX) {
      byte[] body = item.encoded();
      return new WriteRequest.Put(Item.ofEncoded(body, 0, body.length, item.size()));
    }
    return write;
  }
}
