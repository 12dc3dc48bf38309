package dev.partita.engine.group;

import dev.partita.engine.change.Version;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreReader;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The first items and tombstones of a range, in key order.
 *
 * @param hasMore whether the range goes on after the last of them
 */
public record VersionsPart(List<VersionedWrite> writes, boolean hasMore) {
  /** Reads from a snapshot until {@code bytesMax} bytes are read or the range ends. */
  static VersionsPart read(StoreReader snapshot, int tableId, KeyRange range, long bytesMax) {
    List<VersionedWrite> writes = new ArrayList<>();
    byte[] start = range.start().array();
    byte[] end = range.end().array();
    try (Cursor items = snapshot.cursor(ColumnFamily.ITEMS, start, end, Direction.FORWARD);
        Cursor tombstones = Tombstones.cursor(snapshot, tableId, range)) {
      for (long bytes = 0; items.isValid() || tombstones.isValid(); ) {
        if (bytes >= bytesMax && !writes.isEmpty()) {
          return new VersionsPart(writes, true);
        }
        writes.add(next(items, tombstones));
        bytes += writes.getLast().bytes();
      }
    }
    return new VersionsPart(writes, false);
  }

  private static VersionedWrite next(Cursor items, Cursor tombstones) {
    if (tombstones.isValid()) {
      byte[] deleted = Tombstones.itemKey(tombstones.key());
      int order = items.isValid() ? Arrays.compareUnsigned(deleted, items.key()) : -1;
      if (order < 0) {
        return take(deleted, tombstones);
      } else if (order == 0) {
        tombstones.next(); // The item was put again.
      }
    }
    return take(items.key(), items);
  }

  private static VersionedWrite take(byte[] key, Cursor cursor) {
    byte[] value = cursor.value();
    cursor.next();
    Version version = StoredItem.version(key, value);
    return new VersionedWrite(
        VersionedWrite.portableKey(key), version, StoredItem.itemOf(StoredItem.read(key, value)));
  }
}
