package dev.partita.global.replication;

import dev.partita.model.Item;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of all replicas over a part of a table.
 *
 * @param regions that were compared, sorted
 * @param items keys that have an item in any replica
 * @param tombstones deleted items that some replica still remembers
 * @param lagging items that differ by a write that may be on its way
 * @param diverged items that differ although all their writes were delivered
 * @param examples the first few diverged items
 * @param next the key at which the comparison continues; null at the end of the table
 */
public record Verification(
    List<String> regions,
    long items,
    long tombstones,
    long lagging,
    long diverged,
    List<Example> examples,
    byte @Nullable [] next) {

  /**
   * A diverged item.
   *
   * @param key its key attributes
   * @param byRegion what each replica has, in words
   */
  public record Example(Item key, Map<String, String> byRegion) {}
}
