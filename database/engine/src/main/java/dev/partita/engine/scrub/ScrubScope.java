package dev.partita.engine.scrub;

import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a table that is checked.
 *
 * @param localIndexes rows of these, which lie beside the items
 * @param propagatedIndexes rows of these, all of which serve reads
 * @param everything also counts, sizes of item collections and marks of expiry
 * @param groups whose partitions are checked; each must have a replica here
 */
record ScrubScope(
    TableDescriptor table,
    List<LocalIndex> localIndexes,
    List<PropagatedIndex> propagatedIndexes,
    boolean everything,
    Predicate<ReplicationGroupId> groups) {

  /**
   * The whole table, or one index of it.
   *
   * @param indexName null for the whole table
   */
  static ScrubScope of(
      TableDescriptor table, @Nullable String indexName, Predicate<ReplicationGroupId> groups) {
    List<LocalIndex> local = new ArrayList<>();
    List<PropagatedIndex> propagated = new ArrayList<>();
    for (Index index : table.indexes()) {
      if (index.servesReads() && (indexName == null || index.name().equals(indexName))) {
        switch (index) {
          case LocalIndex beside -> local.add(beside);
          case PropagatedIndex own -> propagated.add(own);
        }
      }
    }
    return new ScrubScope(table, local, propagated, indexName == null, groups);
  }
}
