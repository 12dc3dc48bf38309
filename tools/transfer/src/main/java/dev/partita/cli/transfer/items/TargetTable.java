package dev.partita.cli.transfer.items;

import dev.partita.client.JsonTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The table that a file is read for.
 *
 * @param keys its key attributes, partition key first; empty if they are unknown
 * @param types of the key attributes of the table and its indexes, and of its vector attributes
 */
public record TargetTable(String name, List<String> keys, Map<String, ValueType> types) {
  /** Reads the member {@code Table} of DescribeTable's response. */
  public static TargetTable of(String name, JsonTree description) {
    Map<String, ValueType> types = new HashMap<>();
    for (JsonTree index : description.get("VectorIndexes").elements()) {
      types.put(index.get("VectorAttribute").get("AttributeName").text(), ValueType.L);
    }
    for (JsonTree key : description.get("AttributeDefinitions").elements()) {
      types.put(
          key.get("AttributeName").text(), ValueType.valueOf(key.get("AttributeType").text()));
    }
    List<String> keys =
        description.get("KeySchema").elements().stream()
            .map(key -> key.get("AttributeName").text())
            .toList();
    return new TargetTable(name, keys, types);
  }

  boolean isPartitionKey(String attribute) {
    return !keys.isEmpty() && keys.getFirst().equals(attribute);
  }
}
