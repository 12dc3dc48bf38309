package dev.partita.engine.metadata;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.index.RowKeys;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeyEncoding;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A local secondary index, which is created and deleted with its table. Its rows lie beside the
 * items, in the partitions of the table, and are written in the same entry.
 *
 * @param definition its number is its place in the table, 1 to 5
 */
public record LocalIndex(IndexDefinition definition) implements Index, IndexDraft {
  private static final byte[] LEAST_SORT_KEY = {};

  @Override
  public ProjectedAttributes projection() {
    return definition.projection();
  }

  @Override
  public String kind() {
    return "local";
  }

  @Override
  public PartitionMap partitions(TableDescriptor table) {
    return table.partitionMap();
  }

  @Override
  public byte @Nullable [] rowKey(byte[] itemKey, Item item) {
    return RowKeys.localKey(definition, itemKey, item);
  }

  @Override
  public byte[] itemKey(int tableId, byte[] rowKey) {
    return RowKeys.itemKeyOfLocal(definition, rowKey);
  }

  @Override
  public byte[] rowPrefix(int tableId, List<AttributeValue> partitionKey) {
    byte[] encoded = KeyEncoding.encode(partitionKey.getFirst());
    return RowKeys.localPrefix(
        definition.number(), ItemKeyFormat.encode(tableId, encoded, LEAST_SORT_KEY));
  }

  @Override
  public boolean isConsistent() {
    return true;
  }

  @Override
  public boolean hasOwnThroughput() {
    return false;
  }

  @Override
  public boolean isKnownToReaders() {
    return true;
  }

  @Override
  public boolean servesReads() {
    return true;
  }
}
