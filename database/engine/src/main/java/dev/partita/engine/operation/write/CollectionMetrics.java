package dev.partita.engine.operation.write;

import dev.partita.engine.group.Outcome;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.api.ItemCollectionMetrics;
import dev.partita.model.api.ReturnItemCollectionMetrics;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** ItemCollectionMetrics as the request asked for them; only tables with local indexes have any. */
final class CollectionMetrics {
  private static final double GIGABYTE = 1L << 30;

  private CollectionMetrics() {}

  /** Null unless the request asked and the table has local indexes. */
  static @Nullable ItemCollectionMetrics of(
      @Nullable ReturnItemCollectionMetrics asked, PlannedWrite write, Outcome.Applied applied) {
    if (asked != ReturnItemCollectionMetrics.SIZE
        || applied.collectionBytes() == Outcome.Applied.NO_COLLECTION) {
      return null;
    }
    String name = write.table().keySchema().partitionKey().name();
    AttributeValue value = write.bound().keyOrItem().get(name);
    double gigabytes = Math.floor(applied.collectionBytes() / GIGABYTE);
    return new ItemCollectionMetrics(
        value == null ? Item.EMPTY : Item.of(Map.of(name, value)),
        List.of(gigabytes, gigabytes + 1));
  }
}
