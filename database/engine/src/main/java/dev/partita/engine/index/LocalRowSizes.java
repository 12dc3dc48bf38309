package dev.partita.engine.index;

import dev.partita.model.Item;
import dev.partita.model.ItemSizes;
import dev.partita.model.KeySchema;
import java.util.List;

/**
 * An item and its row in a local secondary index may have 400 KB together.
 *
 * <p>Source: AWS, "Constraints in Amazon DynamoDB"; tests that AWS verified with one index. Whether
 * the rows of several indexes add up is not known, so each index is checked by itself.
 */
public final class LocalRowSizes {
  private LocalRowSizes() {}

  /** Whether {@code item} is too large for one of the local {@code indexes}. */
  public static boolean areExceeded(List<IndexDefinition> indexes, KeySchema tableKey, Item item) {
    return indexes.stream().anyMatch(index -> isExceeded(index, tableKey, item));
  }

  /** Whether {@code item} is too large for the local {@code index}. */
  public static boolean isExceeded(IndexDefinition index, KeySchema tableKey, Item item) {
    int room = ItemSizes.ITEM_SIZE_MAX - item.size();
    return room < item.size()
        && index.key().attributes().stream().allMatch(key -> item.get(key.name()) != null)
        && index.projection().project(item, index.key(), tableKey).size() > room;
  }
}
