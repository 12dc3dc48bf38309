package dev.partita.engine.index;

import dev.partita.model.CapacityUnits;
import dev.partita.model.Item;
import dev.partita.model.KeySchema;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What one change of an item does to one index.
 *
 * @param oldKey the key of the row of the item as it was, null if it had none
 * @param oldRow that row
 * @param newKey the key of the row of the item as it became, null if it has none
 * @param newRow that row
 */
public record RowChange(
    byte @Nullable [] oldKey,
    @Nullable Item oldRow,
    byte @Nullable [] newKey,
    @Nullable Item newRow) {

  /** For a local index. */
  public static RowChange local(
      IndexDefinition index,
      KeySchema tableKey,
      byte[] itemKey,
      @Nullable Item before,
      @Nullable Item after) {
    return of(
        before,
        after,
        item -> RowKeys.localKey(index, itemKey, item),
        item -> index.projection().project(item, index.key(), tableKey));
  }

  /**
   * For any index.
   *
   * @param rowKey the key of an item's row; null if it has none
   * @param row the row of an item that has one
   */
  public static RowChange of(
      @Nullable Item before,
      @Nullable Item after,
      Function<Item, byte @Nullable []> rowKey,
      Function<Item, Item> row) {
    byte[] oldKey = before == null ? null : rowKey.apply(before);
    byte[] newKey = after == null ? null : rowKey.apply(after);
    return new RowChange(
        oldKey,
        before == null || oldKey == null ? null : row.apply(before),
        newKey,
        after == null || newKey == null ? null : row.apply(after));
  }

  /** Whether old and new row have one key, or both are missing. */
  public boolean keepsKey() {
    return Arrays.equals(oldKey, newKey);
  }

  /** Whether the index stays as it is. */
  public boolean isNothing() {
    return keepsKey() && (oldRow == null || oldRow.equals(newRow));
  }

  /**
   * The write units that the change costs on the index: none if it stays as it is, those of the
   * larger row if a row is replaced, those of both if a row moves to another key.
   *
   * <p>Source: AWS, "Using Global Secondary Indexes", "Provisioned throughput considerations".
   */
  public double writeUnits() {
    if (isNothing()) {
      return 0;
    }
    int oldSize = oldRow == null ? 0 : oldRow.size();
    int newSize = newRow == null ? 0 : newRow.size();
    if (keepsKey() || oldRow == null || newRow == null) {
      return CapacityUnits.write(Math.max(oldSize, newSize));
    }
    return CapacityUnits.write(oldSize) + CapacityUnits.write(newSize);
  }
}
