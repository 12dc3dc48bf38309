package dev.partita.engine.group;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.WriteSet;
import dev.partita.storage.WriteSetVisitor;

/** Frees the disk space of the partitions that a log entry removes, on leader and followers. */
final class RemovedPartitions {
  private RemovedPartitions() {}

  /** Call after {@code applied} is in the store. Does not block. */
  static void reclaim(KeyValueStore store, WriteSet applied) {
    MoveRecords move = new MoveRecords(applied);
    applied.forEachDeletedRange((family, range) -> {
      boolean isPermanent =
          switch (family) {
            case ITEMS, LOCAL_INDEX_ROWS -> true;
            // Trimming a change log names a sequence after the partition id.
            case CHANGES -> range.start().array().length == Long.BYTES;
            case META, EXPIRY, TRANSACTIONS -> false;
          };
      byte[] start = range.start().array();
      byte[] end = range.end().array();
      if ((isPermanent || family == ColumnFamily.EXPIRY) && move.areChanged()) {
        store.compact(family, start, end); // The keys may return at any time.
      } else if (isPermanent) {
        store.reclaim(family, start, end);
      }
    });
  }

  /** Every entry that deletes the records of a move also changes the group's record of it. */
  private static final class MoveRecords implements WriteSetVisitor {
    private final WriteSet applied;
    private boolean isScanned;
    private boolean areChanged;

    MoveRecords(WriteSet applied) {
      this.applied = applied;
    }

    boolean areChanged() {
      if (!isScanned) {
        isScanned = true;
        applied.forEach(this);
      }
      return areChanged;
    }

    @Override
    public void put(ColumnFamily family, byte[] key, byte[] value) {
      delete(family, key);
    }

    @Override
    public void delete(ColumnFamily family, byte[] key) {
      areChanged |=
          family == ColumnFamily.META
              && (GroupKeys.allIncoming().contains(key) || GroupKeys.allHandovers().contains(key));
    }

    @Override
    public void deleteRange(ColumnFamily family, byte[] startInclusive, byte[] endExclusive) {}
  }
}
