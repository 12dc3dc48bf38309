package dev.partita.inspect.traffic;

import dev.partita.json.JsonRecord;
import java.util.Collection;
import java.util.Map;

/**
 * The writes of a table, in items, without its set-up: the puts before anything is found, updated
 * or deleted.
 *
 * @param refills further puts, between a delete and the next read or update
 * @param updated the attributes that the updates set or remove
 */
public record WriteMix(long puts, long refills, long updates, AttributeKinds updated)
    implements JsonRecord {
  /** No writes. */
  public static final WriteMix NONE = new WriteMix(0, 0, 0, AttributeKinds.NONE);

  /** An upper bound of the updates that change one of these attributes. */
  public long updatesOf(Collection<String> attributes) {
    if (!attributes.stream().allMatch(updated::knows)) {
      return updates;
    }
    return Math.min(
        updates,
        attributes.stream()
            .flatMap(name -> updated.counts().getOrDefault(name, Map.of()).values().stream())
            .mapToLong(Long::longValue)
            .sum());
  }

  WriteMix plus(WriteMix other) {
    return new WriteMix(
        puts + other.puts,
        refills + other.refills,
        updates + other.updates,
        updated.plus(other.updated));
  }
}
