package dev.partita.inspect.capture;

import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.api.WriteRequest;
import dev.partita.model.expression.Update;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An item or item collection that a request names.
 *
 * @param index empty for the table itself
 * @param item has at least the partition key
 * @param isPut whether it is a whole item, which also has the keys of indexes
 * @param update null unless it is an update
 */
record Access(
    String table,
    String index,
    Item item,
    boolean isPut,
    boolean isDelete,
    @Nullable Update update) {
  static Access of(String table, Item key) {
    return new Access(table, "", key, false, false, null);
  }

  Access deleting() {
    return new Access(table, index, item, false, true, null);
  }

  Access updating(@Nullable Update change) {
    return new Access(table, index, item, false, false, change);
  }

  static Access put(String table, Item item) {
    return new Access(table, "", item, true, false, null);
  }

  static Access of(String table, WriteRequest write) {
    return switch (write) {
      case WriteRequest.Put(Item item) -> put(table, item);
      case WriteRequest.Delete(Item key) -> of(table, key).deleting();
    };
  }

  /** A hash of table and primary key. */
  int identity(KeySchema key) {
    int hash = table.hashCode();
    for (KeyAttribute attribute : key.attributes()) {
      hash = 0x9E3779B1 * hash + Objects.hashCode(item.get(attribute.name()));
    }
    return hash;
  }
}
