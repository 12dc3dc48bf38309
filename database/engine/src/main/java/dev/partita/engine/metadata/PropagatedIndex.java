package dev.partita.engine.metadata;

import dev.partita.engine.index.RowKeys;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeyTuple;
import dev.partita.model.api.IndexStatus;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An index with partitions of its own, which are updated from the table's change log. It can be
 * added to an existing table and deleted; a backfill creates the rows of older items.
 */
public sealed interface PropagatedIndex extends Index permits GlobalIndex, VectorIndex {

  /** Where its rows lie; the table id of the map is the number of the index. */
  PartitionMap partitionMap();

  /** The status of the index. */
  IndexStatus status();

  /**
   * Whether rows are being created for items older than the index; false before that, while its
   * partitions are created.
   */
  boolean backfilling();

  /** A copy with another status. */
  PropagatedIndex withStatus(IndexStatus newStatus, boolean newBackfilling);

  /** A copy with its rows in other partitions. */
  PropagatedIndex withPartitionMap(PartitionMap newMap);

  /** Names the index in storage keys; never used again. */
  default int number() {
    return definition().number();
  }

  @Override
  default PartitionMap partitions(TableDescriptor table) {
    return partitionMap();
  }

  @Override
  default byte @Nullable [] rowKey(byte[] itemKey, Item item) {
    return RowKeys.globalKey(definition(), itemKey, item);
  }

  @Override
  default byte[] itemKey(int tableId, byte[] rowKey) {
    return RowKeys.itemKeyOfGlobal(definition(), tableId, rowKey);
  }

  @Override
  default byte[] rowPrefix(int tableId, List<AttributeValue> partitionKey) {
    return ItemKeyFormat.encode(number(), KeyTuple.encode(partitionKey), new byte[0]);
  }

  @Override
  default boolean isConsistent() {
    return false;
  }

  @Override
  default boolean hasOwnThroughput() {
    return true;
  }

  @Override
  default boolean servesReads() {
    return switch (status()) {
      case ACTIVE, UPDATING -> true;
      case CREATING, DELETING -> false;
    };
  }

  /** Whether changes of items are propagated to it. */
  default boolean followsChanges() {
    return switch (status()) {
      case CREATING, ACTIVE, UPDATING -> true;
      case DELETING -> false;
    };
  }
}
