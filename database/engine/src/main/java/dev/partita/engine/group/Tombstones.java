package dev.partita.engine.group;

import dev.partita.engine.change.Version;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.Envelope;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * The versions of the deletes of a replicated table in one group.
 *
 * <p>They are stored in EXPIRY, apart from the items, so no reader, counter or split meets them.
 * Their keys have the layout of expiry marks, under an id that no partition has:
 *
 * <pre>
 * id                          the floor
 * id, 0, item key             a tombstone
 * id, write time, item key    its mark, which orders tombstones for collection
 * </pre>
 *
 * A put leaves the key's tombstone in place: the item takes precedence. Collecting raises the floor
 * to the write time of what it deletes, and a write time is never less than its version's time. So
 * the floor rejects every write that a collected tombstone would have beaten.
 */
final class Tombstones {
  /** Bounds the time for which one collection holds the writer. */
  static final int COLLECTED_MAX = 512;

  private static final byte[] NOTHING = {};
  private static final int FLOOR = 1;
  private static final int FIRST_MARK = 2;

  private Tombstones() {}

  private static PartitionId under(int tableId) {
    return new PartitionId(Long.MIN_VALUE + tableId);
  }

  private static byte[] key(int tableId, long writeTime, byte[] itemKey) {
    return GroupKeys.expiry(under(tableId), writeTime, itemKey);
  }

  /** Adds or replaces the tombstone of an item. */
  static void put(
      WriteSet writeSet, byte[] itemKey, Version version, long writeTime, long sequence) {
    int tableId = ItemKeyFormat.tableId(itemKey);
    writeSet.put(
        ColumnFamily.EXPIRY,
        key(tableId, 0, itemKey),
        Envelope.seal(
            itemKey,
            Envelope.Kind.TOMBSTONE,
            0,
            writeTime,
            sequence,
            version.member(),
            version.time(),
            NOTHING));
    mark(writeSet, itemKey, writeTime);
  }

  /** Queues a tombstone for collection. */
  static void mark(WriteSet writeSet, byte[] itemKey, long writeTime) {
    writeSet.put(
        ColumnFamily.EXPIRY, key(ItemKeyFormat.tableId(itemKey), writeTime, itemKey), NOTHING);
  }

  /** What precedes the item key in the key of a tombstone. */
  static byte[] prefix(int tableId) {
    return key(tableId, 0, NOTHING);
  }

  /** The tombstone of an item, an envelope sealed with the item's key; null if there is none. */
  static byte @Nullable [] get(StoreReader store, byte[] itemKey) {
    return store.get(ColumnFamily.EXPIRY, key(ItemKeyFormat.tableId(itemKey), 0, itemKey));
  }

  /** The tombstones of a range of item keys. */
  static Cursor cursor(StoreReader store, int tableId, KeyRange range) {
    return store.cursor(
        ColumnFamily.EXPIRY,
        key(tableId, 0, range.start().array()),
        key(tableId, 0, range.end().array()),
        Direction.FORWARD);
  }

  /** The item key in the key of a tombstone or mark. */
  static byte[] itemKey(byte[] key) {
    return GroupKeys.expiringItem(key);
  }

  /** The greatest write time of a collected tombstone; 0 if none was collected. */
  static long floor(StoreReader store, int tableId) {
    return field(store, tableId, FLOOR, 0);
  }

  private static long field(StoreReader store, int tableId, int field, long absent) {
    byte[] record = store.get(ColumnFamily.EXPIRY, GroupKeys.ofPartition(under(tableId)));
    return record == null ? absent : FieldReader.ofRecord(record).integer(field, absent);
  }

  /**
   * Takes over the floor of another group, which holds for the whole table. Marks of either group
   * may be older than the result, so the next collection starts with the first mark.
   */
  static void adopt(StoreReader store, int tableId, long otherFloor, WriteSet writeSet) {
    long floor = Math.max(otherFloor, floor(store, tableId));
    if (floor > 0) {
      putFloor(writeSet, tableId, floor, 1);
    }
  }

  private static void putFloor(WriteSet writeSet, int tableId, long floor, long firstMark) {
    FieldWriter fields = new FieldWriter().integer(FLOOR, floor);
    if (firstMark < floor) {
      fields.integer(FIRST_MARK, firstMark);
    }
    writeSet.put(ColumnFamily.EXPIRY, GroupKeys.ofPartition(under(tableId)), fields.toRecord());
  }

  /**
   * Deletes the oldest tombstones that were written at or before a closed time.
   *
   * @return whether more of them remain
   */
  static boolean collect(StoreReader store, int tableId, long through, WriteSet writeSet) {
    // Starting at the oldest mark skips the deleted ones.
    long floor = floor(store, tableId);
    long time = field(store, tableId, FIRST_MARK, Math.max(1, floor));
    if (through < time) {
      return false;
    }
    byte[] start = key(tableId, time, NOTHING);
    byte[] end = key(tableId, through + 1, NOTHING);
    try (Cursor marks = store.cursor(ColumnFamily.EXPIRY, start, end, Direction.FORWARD)) {
      int count = 0;
      for (; marks.isValid() && count < COLLECTED_MAX; marks.next(), count++) {
        byte[] mark = marks.key();
        byte[] itemKey = itemKey(mark);
        byte[] tombstone = get(store, itemKey);
        time = GroupKeys.expirySecond(mark);
        // A later delete of the item has a mark of its own.
        if (tombstone != null && Envelope.open(itemKey, tombstone).writeTime() == time) {
          writeSet.delete(ColumnFamily.EXPIRY, key(tableId, 0, itemKey));
        }
        writeSet.delete(ColumnFamily.EXPIRY, mark);
      }
      if (count > 0) {
        putFloor(writeSet, tableId, Math.max(floor, time), time);
      }
      return marks.isValid();
    }
  }

  /** Deletes all tombstones of a table, and its floor. */
  static void removeAll(int tableId, WriteSet writeSet) {
    PartitionId id = under(tableId);
    writeSet.deleteRange(
        ColumnFamily.EXPIRY, GroupKeys.ofPartition(id), GroupKeys.afterPartition(id));
  }
}
