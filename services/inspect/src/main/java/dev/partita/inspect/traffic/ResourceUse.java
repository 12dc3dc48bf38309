package dev.partita.inspect.traffic;

import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import dev.partita.model.AttributeType;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ProjectionType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The schema and the use of a table or an index.
 *
 * @param index empty for the table itself
 * @param types of the key attributes, in order; empty from a node of an older version
 * @param omitted the writes that may have left an item with its partition key, but no sort key
 * @param projection ALL, INCLUDE or KEYS_ONLY
 * @param writes at least the items that were written to it
 * @param keys lower bounds of the accesses to its most frequent partition keys
 * @param hasOtherKeys whether there were accesses to keys that {@code keys} lacks
 */
public record ResourceUse(
    @Name("IndexName") String index,
    List<String> partitionKey,
    List<String> sortKey,
    List<String> types,
    boolean isLocal,
    long omitted,
    String projection,
    List<String> included,
    long writes,
    long writeHalfUnits,
    long accesses,
    Map<String, Long> keys,
    boolean hasOtherKeys)
    implements JsonRecord {
  /** How many keys a node counts. */
  public static final int KEYS = 8;

  /** Whether an attribute is part of its key. */
  public boolean hasKey(String attribute) {
    return partitionKey.contains(attribute) || sortKey.contains(attribute);
  }

  /** Its key. */
  public KeySchema key() {
    List<KeyAttribute> attributes = new ArrayList<>();
    for (String name : Stream.concat(partitionKey.stream(), sortKey.stream()).toList()) {
      int place = attributes.size();
      attributes.add(
          new KeyAttribute(
              name,
              place < partitionKey.size() ? KeyType.HASH : KeyType.RANGE,
              place < types.size() ? AttributeType.valueOf(types.get(place)) : AttributeType.S));
    }
    return KeySchema.of(attributes);
  }

  /** What its rows hold. */
  public ProjectedAttributes projected() {
    return new ProjectedAttributes(ProjectionType.valueOf(projection), included);
  }

  ResourceUse plus(ResourceUse other) {
    Map<String, Long> both = Traffic.sum(keys, other.keys);
    // Thousands of accounts may be added up. The most frequent keys stay.
    Map<String, Long> frequent =
        both.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(KEYS * KEYS)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    return new ResourceUse(
        index,
        partitionKey,
        sortKey,
        types.isEmpty() ? other.types : types,
        isLocal || other.isLocal,
        omitted + other.omitted,
        projection,
        included,
        writes + other.writes,
        writeHalfUnits + other.writeHalfUnits,
        accesses + other.accesses,
        frequent,
        hasOtherKeys || other.hasOtherKeys || both.size() > KEYS);
  }
}
