package dev.partita.testing.reference;

import dev.partita.testing.reference.TableDefinition.KeyAttribute;
import java.util.ArrayList;
import java.util.List;

/**
 * A secondary index of a table.
 *
 * @param name the index's name
 * @param global whether it is a global index; a local one has the table's partition key
 * @param partitionKeys one, or up to four for a global index
 * @param sortKeys one for a local index, up to four for a global one
 * @param projection the attributes that it contains in addition to all keys
 */
public record IndexDefinition(
    String name,
    boolean global,
    List<KeyAttribute> partitionKeys,
    List<KeyAttribute> sortKeys,
    IndexProjection projection) {

  /** Which attributes an index contains in addition to its own keys and the table's. */
  public sealed interface IndexProjection {

    /** All attributes of the item. */
    record All() implements IndexProjection {}

    /** No further attributes. */
    record KeysOnly() implements IndexProjection {}

    /** These attributes, if the item has them. */
    record Include(List<String> attributes) implements IndexProjection {
      public Include {
        attributes = List.copyOf(attributes);
      }
    }
  }

  public IndexDefinition {
    partitionKeys = List.copyOf(partitionKeys);
    sortKeys = List.copyOf(sortKeys);
  }

  /** The partition keys, followed by the sort keys. */
  public List<KeyAttribute> keyAttributes() {
    List<KeyAttribute> keys = new ArrayList<>(partitionKeys);
    keys.addAll(sortKeys);
    return keys;
  }

  /** Whether the attribute is part of the index's key. */
  public boolean isKey(String attribute) {
    return keyAttributes().stream().anyMatch(key -> key.name().equals(attribute));
  }
}
