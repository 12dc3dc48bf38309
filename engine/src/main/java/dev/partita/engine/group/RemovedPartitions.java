package dev.partita.engine.group;

import dev.partita.storage.KeyValueStore;
import dev.partita.storage.WriteSet;

/** Frees the disk space of the partitions that a log entry removes, on leader and followers. */
final class RemovedPartitions {
  private RemovedPartitions() {}

  /** Call after {@code applied} is in the store. Does not block. */
  static void reclaim(KeyValueStore store, WriteSet applied) {
    applied.forEachDeletedRange((family, range) -> {
      boolean isPermanent =
          switch (family) {
            case ITEMS, LOCAL_INDEX_ROWS -> true;
            // Trimming a change log names a sequence after the partition id.
            case CHANGES -> range.start().array().length == Long.BYTES;
            case META, EXPIRY, TRANSACTIONS -> false;
          };
      if (isPermanent) {
        store.reclaim(family, range.start().array(), range.end().array());
      }
    });
  }
}
