package dev.partita.engine.group;

import dev.partita.storage.KeyValueStore;

/** Deletes the records of a range that the group does not serve, and that may return later. */
final class MovedRanges {
  private MovedRanges() {}

  /** Deletes all but the expiry marks, which the range may share with others. */
  static void delete(
      KeyValueStore store, GroupState state, PartitionDescriptor range, Batch batch) {
    for (RecordKind kind : RecordKind.values()) {
      if (kind != RecordKind.EXPIRY_MARK) {
        RecordRange.of(kind, range).deleteAll(batch.writeSet);
      }
    }
    if (!state.hasReplicatedSibling(range) && !state.hasMovingSibling(range)) {
      Tombstones.removeAll(range.tableId(), batch.writeSet);
    } else {
      Tombstones.adopt(store, range.tableId(), 0, batch.writeSet);
    }
    batch.whenApplied(() -> RemovedPartitions.reclaim(store, batch.writeSet));
  }
}
