package dev.partita.itemfile;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.protocol.encoding.ItemJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One record of a file. */
public sealed interface FileRecord {
  /** An item that satisfies all rules that do not depend on a table, and its optional condition. */
  record Put(
      Item item,
      @Nullable String condition,
      @Nullable Map<String, String> names,
      @Nullable Map<String, AttributeValue> values)
      implements FileRecord {
    /** An item without a condition. */
    public Put(Item item) {
      this(item, null, null, null);
    }

    /** The item in DynamoDB JSON, as UTF-8. */
    public byte[] itemJson() {
      return ItemJson.encode(item);
    }
  }

  /** A well-formed record that breaks a rule. The records after it can still be read. */
  record Invalid(String message) implements FileRecord {}
}
