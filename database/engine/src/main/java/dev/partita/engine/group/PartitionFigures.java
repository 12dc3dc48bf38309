package dev.partita.engine.group;

import dev.partita.engine.change.ChangeLogState;

/**
 * What a replica knows of one of its partitions at one moment, besides the items.
 *
 * @param indexedThrough the last sequence that its global indexes hold
 */
public record PartitionFigures(
    PartitionDescriptor descriptor,
    PartitionCounters counters,
    ChangeLogState changeLog,
    long indexedThrough) {

  static PartitionFigures of(PartitionState state) {
    return new PartitionFigures(
        state.descriptor, state.counters, state.changeLog, state.indexedThrough());
  }
}
