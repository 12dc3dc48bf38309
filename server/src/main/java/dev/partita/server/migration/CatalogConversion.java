package dev.partita.server.migration;

import static dev.partita.server.migration.RecordRewriter.copy;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.KeyRange;
import java.nio.ByteBuffer;

/**
 * Converts the metadata group. Format 1 nests partitions and backfill positions in the table
 * record; format 2 stores each in its own record, and adds one for the table's version.
 */
final class CatalogConversion {
  private static final byte SETTINGS_KEY = 's';
  private static final byte TABLE_KEY = 't';
  private static final byte VERSION_KEY = 'c';
  private static final byte PARTITION_KEY = 'p';
  private static final byte BACKFILL_KEY = 'b';

  private static final int SETTINGS_GROUP_COUNT = 3;

  private static final int TABLE_ID = 2;
  private static final int KEY_ATTRIBUTES = 7;
  private static final int TAGS = 9;
  private static final int PARTITIONS = 10;
  private static final int LOCAL_INDEXES = 11;
  private static final int GLOBAL_INDEXES = 12;
  private static final int STREAMS = 13;
  private static final int BACKFILLS = 15;

  private static final int INDEX_ID = 2;
  private static final int INDEX_KEY_ATTRIBUTES = 3;
  private static final int INDEX_PROJECTED_ATTRIBUTES = 5;

  /** Must not be copied: in format 2 this field counts decreases of throughput. */
  private static final int INDEX_PARTITIONS = 18;

  private final RecordRewriter rewriter;

  private CatalogConversion(RecordRewriter rewriter) {
    this.rewriter = rewriter;
  }

  /** Returns 0 if the first start of the server never finished. */
  static int dataGroupCount(KeyValueStore catalog) {
    byte[] settings = catalog.get(ColumnFamily.META, new byte[] {SETTINGS_KEY});
    return settings == null
        ? 0
        : (int) FieldReader.ofRecord(settings).integer(SETTINGS_GROUP_COUNT, 0);
  }

  static boolean hasTables(KeyValueStore catalog) {
    byte[] prefix = {TABLE_KEY};
    try (Cursor tables =
        catalog.cursor(ColumnFamily.META, prefix, KeyRange.prefixEnd(prefix), Direction.FORWARD)) {
      return tables.isValid();
    }
  }

  static void run(RecordRewriter rewriter) {
    CatalogConversion conversion = new CatalogConversion(rewriter);
    rewriter.rewrite(
        ColumnFamily.META, TABLE_KEY, (_, value) -> conversion.table(FieldReader.ofRecord(value)));
  }

  private byte[] table(FieldReader old) {
    int tableId = (int) old.integer(TABLE_ID, 0);
    // A version is the number of a log entry, so every later change gets a greater one.
    put(key(VERSION_KEY, tableId, 0), new FieldWriter().integer(1, 1));
    old.nested(PARTITIONS).forEach(partition -> putPartition(tableId, partition));
    old.nested(BACKFILLS).forEach(position -> putBackfill(tableId, position));

    FieldWriter table = copy(old, 1, 2, 3, 4, 5, 6, 8, 14);
    old.nested(KEY_ATTRIBUTES).forEach(key -> table.nested(KEY_ATTRIBUTES, copy(key, 1, 2, 3)));
    old.nested(TAGS).forEach(tag -> table.nested(TAGS, copy(tag, 1, 2)));
    old.nested(LOCAL_INDEXES).forEach(index -> table.nested(LOCAL_INDEXES, index(index)));
    old.nested(GLOBAL_INDEXES).forEach(index -> table.nested(GLOBAL_INDEXES, index(index)));
    old.nested(STREAMS).forEach(stream -> table.nested(STREAMS, copy(stream, 1, 2, 3, 4, 5)));
    return table.toRecord();
  }

  private FieldWriter index(FieldReader old) {
    int indexId = (int) old.integer(INDEX_ID, 0);
    old.nested(INDEX_PARTITIONS).forEach(partition -> putPartition(indexId, partition));

    FieldWriter index = copy(old, 1, 2, 4, 10, 11, 12, 13, 14, 15, 16, 17);
    for (FieldReader key : old.nested(INDEX_KEY_ATTRIBUTES)) {
      index.nested(INDEX_KEY_ATTRIBUTES, copy(key, 1, 2, 3));
    }
    for (String name : old.texts(INDEX_PROJECTED_ATTRIBUTES)) {
      index.text(INDEX_PROJECTED_ATTRIBUTES, name);
    }
    return index;
  }

  private void putPartition(int tableId, FieldReader old) {
    long partitionId = old.integer(1, 0);
    long group = old.integer(2, 0);
    long firstHash = old.integer(3, 0);
    put(
        key(PARTITION_KEY, tableId, Long.BYTES).putLong(partitionId),
        new FieldWriter().integer(1, group).integer(2, firstHash));
  }

  private void putBackfill(int tableId, FieldReader old) {
    int purpose = (int) old.integer(1, 0);
    long partitionId = old.integer(2, 0);
    byte[] lastKey = old.bytes(3);
    long itemsDone = old.integer(4, 0);
    long finished = old.integer(5, 0);
    FieldWriter position = new FieldWriter().integer(2, itemsDone).integer(3, finished);
    put(
        key(BACKFILL_KEY, tableId, Integer.BYTES + Long.BYTES).putInt(purpose).putLong(partitionId),
        lastKey.length == 0 ? position : position.bytes(1, lastKey));
  }

  private static ByteBuffer key(byte kind, int tableId, int suffixBytes) {
    return ByteBuffer.allocate(1 + Integer.BYTES + suffixBytes).put(kind).putInt(tableId);
  }

  private void put(ByteBuffer key, FieldWriter value) {
    byte[] bytes = new byte[key.position()];
    key.get(0, bytes);
    rewriter.put(ColumnFamily.META, bytes, value.toRecord());
  }
}
