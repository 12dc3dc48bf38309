package dev.partita.engine.operation.read;

import dev.partita.engine.group.PageRequest;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.OperationErrors;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.expression.KeySelection;
import dev.partita.storage.format.KeyRange;
import java.util.List;

/** Reads the rows of an index. */
public record IndexSource(TableDescriptor table, Index index) implements ReadSource {

  @Override
  public int tableId() {
    return index.partitions(table).tableId();
  }

  @Override
  public KeySchema key() {
    return index.key();
  }

  @Override
  public KeyRange range(KeySelection selection) {
    List<KeyAttribute> partitionKeys = key().partitionKeys();
    for (int place = 0; place < partitionKeys.size(); place++) {
      ItemKeys.encode(partitionKeys.get(place), selection.partitionKey().get(place)); // Checks it.
    }
    return IndexKeyRanges.of(index.rowPrefix(table.tableId(), selection.partitionKey()), selection);
  }

  @Override
  public byte[] position(Item startKey) {
    byte[] itemKey = ItemKeys.ofKey(table, ItemKeys.keyOf(table.keySchema(), startKey));
    byte[] key = index.rowKey(itemKey, startKey);
    if (key == null) {
      throw OperationErrors.invalidStartKey();
    }
    return key;
  }

  @Override
  public PartitionMap partitions(TableDescriptor latest) {
    Index present = latest.index(index.name());
    return present == null ? index.partitions(table) : present.partitions(latest);
  }

  @Override
  public int localIndex() {
    return index.isConsistent() ? index.definition().number() : PageRequest.ITEMS;
  }

  @Override
  public boolean isTableState() {
    return index.isConsistent();
  }
}
