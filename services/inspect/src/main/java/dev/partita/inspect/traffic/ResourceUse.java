package dev.partita.inspect.traffic;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;
import static dev.partita.json.JsonType.mapOf;

import dev.partita.json.RecordCodec;
import java.util.List;
import java.util.Map;

/**
 * The schema and the use of a table or an index.
 *
 * @param index empty for the table itself
 * @param projection ALL, INCLUDE or KEYS_ONLY
 * @param writes at least the items that were written to it
 * @param keys lower bounds of the accesses to its most frequent partition keys
 * @param hasOtherKeys whether there were accesses to keys that {@code keys} lacks
 */
public record ResourceUse(
    String index,
    List<String> partitionKey,
    List<String> sortKey,
    String projection,
    List<String> included,
    long writes,
    long writeHalfUnits,
    long accesses,
    Map<String, Long> keys,
    boolean hasOtherKeys) {
  /** How many keys a node counts. */
  public static final int KEYS = 8;

  static final RecordCodec<ResourceUse> CODEC =
      new RecordCodec<>(json ->
          new ResourceUse(
              json.member("IndexName", TEXT, ResourceUse::index),
              json.member("PartitionKey", listOf(TEXT), ResourceUse::partitionKey),
              json.member("SortKey", listOf(TEXT), ResourceUse::sortKey),
              json.member("Projection", TEXT, ResourceUse::projection),
              json.member("Included", listOf(TEXT), ResourceUse::included),
              json.member("Writes", NUMBER, ResourceUse::writes),
              json.member("WriteHalfUnits", NUMBER, ResourceUse::writeHalfUnits),
              json.member("Accesses", NUMBER, ResourceUse::accesses),
              json.member("Keys", mapOf(NUMBER), ResourceUse::keys),
              json.member("HasOtherKeys", FLAG, ResourceUse::hasOtherKeys)));

  /** Whether an attribute is part of its key. */
  public boolean hasKey(String attribute) {
    return partitionKey.contains(attribute) || sortKey.contains(attribute);
  }

  ResourceUse plus(ResourceUse other) {
    Map<String, Long> both = Traffic.sum(keys, other.keys);
    return new ResourceUse(
        index,
        partitionKey,
        sortKey,
        projection,
        included,
        writes + other.writes,
        writeHalfUnits + other.writeHalfUnits,
        accesses + other.accesses,
        both,
        hasOtherKeys || other.hasOtherKeys || both.size() > KEYS);
  }
}
