package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a group stores the records of one kind for a range of item keys.
 *
 * @param prefix precedes the item key, or the second and the item key of an expiry mark
 */
record RecordRange(RecordKind kind, Bytes prefix, KeyRange items) {
  /** The most keys that one walk visits, which bounds the time for which it holds the writer. */
  private static final int VISITED_MAX = 4_096;

  private static final byte[] NOTHING = {};

  /** Receives records in key order. */
  @FunctionalInterface
  interface Visitor {
    /** Returns whether to continue. */
    boolean visit(byte[] key, byte[] value);
  }

  /** The records of a kind that belong to a partition. */
  static RecordRange of(RecordKind kind, PartitionDescriptor partition) {
    byte[] prefix =
        switch (kind) {
          case ITEM, LOCAL_INDEX_ROW -> NOTHING;
          case COLLECTION_SIZE -> GroupKeys.collectionBytes(NOTHING);
          case EXPIRY_MARK -> GroupKeys.ofPartition(partition.expiryMarks());
          case TOMBSTONE -> Tombstones.prefix(partition.tableId());
        };
    return new RecordRange(kind, Bytes.wrap(prefix), partition.range());
  }

  /** The kinds that a partition with this schema writes. */
  static List<RecordRange> allOf(PartitionDescriptor partition) {
    PartitionSchema schema = partition.schema();
    return Arrays.stream(RecordKind.values())
        .filter(kind ->
            switch (kind) {
              case ITEM -> true;
              case LOCAL_INDEX_ROW, COLLECTION_SIZE -> !schema.localIndexes().isEmpty();
              case EXPIRY_MARK -> schema.timeToLiveAttribute() != null;
              case TOMBSTONE -> schema.isReplicated();
            })
        .map(kind -> of(kind, partition))
        .toList();
  }

  /** The stored keys. Among expiry marks, those of sibling partitions lie in between. */
  KeyRange span() {
    return kind == RecordKind.EXPIRY_MARK
        ? KeyRange.of(prefix.array(), KeyRange.prefixEnd(prefix.array()))
        : KeyRange.of(storedKey(items.start().array()), storedKey(items.end().array()));
  }

  byte[] storedKey(byte[] portableKey) {
    return prefix.size() == 0
        ? portableKey
        : ByteBuffer.allocate(prefix.size() + portableKey.length)
            .put(prefix.array())
            .put(portableKey)
            .array();
  }

  byte[] portableKey(byte[] storedKey) {
    return prefix.size() == 0
        ? storedKey
        : Arrays.copyOfRange(storedKey, prefix.size(), storedKey.length);
  }

  boolean contains(ColumnFamily family, byte[] key) {
    return family == kind.family
        && span().contains(key)
        && (kind != RecordKind.EXPIRY_MARK || items.contains(GroupKeys.expiringItem(key)));
  }

  /** Deletes the whole {@link #span}. */
  void deleteAll(WriteSet writeSet) {
    KeyRange span = span();
    writeSet.deleteRange(kind.family, span.start().array(), span.end().array());
  }

  /**
   * Visits some records from a stored key on.
   *
   * @return the key at which to continue; null after the last record
   */
  byte @Nullable [] walk(StoreReader store, byte[] from, Visitor visitor) {
    try (Cursor cursor = store.cursor(kind.family, from, span().end().array(), Direction.FORWARD)) {
      boolean continues = true;
      for (int visited = 0; cursor.isValid(); visited++) {
        byte[] key = cursor.key();
        if (!continues || visited == VISITED_MAX) {
          return key;
        }
        if (kind == RecordKind.EXPIRY_MARK && !contains(kind.family, key)) {
          cursor.seek(nextOwnMark(key));
        } else {
          continues = visitor.visit(key, cursor.value());
          cursor.next();
        }
      }
      return null;
    }
  }

  private byte[] nextOwnMark(byte[] foreign) {
    byte[] start = items.start().array();
    boolean isBefore = Arrays.compareUnsigned(GroupKeys.expiringItem(foreign), start) < 0;
    long second = GroupKeys.expirySecond(foreign) + (isBefore ? 0 : 1);
    return storedKey(
        ByteBuffer.allocate(Long.BYTES + start.length).putLong(second).put(start).array());
  }
}
