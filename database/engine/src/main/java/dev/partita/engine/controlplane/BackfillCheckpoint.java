package dev.partita.engine.controlplane;

import dev.partita.base.Bytes;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.BackfillPosition;
import dev.partita.engine.parts.Part;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.KeyRange;

/**
 * One partition's part of a backfill: all that its worker needs, and how far it is. Only the
 * position is stored.
 *
 * @param bytesDone of the items since the coordinator began
 */
record BackfillCheckpoint(
    int tableId,
    long schemaVersion,
    ReplicationGroupId group,
    KeyRange range,
    BackfillPosition position,
    long bytesDone) {
  private static final int TABLE = 1;
  private static final int SCHEMA_VERSION = 2;
  private static final int GROUP = 3;
  private static final int START = 4;
  private static final int END = 5;
  private static final int PURPOSE = 6;
  private static final int PARTITION = 7;
  private static final int LAST_KEY = 8;
  private static final int ITEMS = 9;
  private static final int BYTES = 10;

  /** After further items, up to the storage key {@code lastKey}. */
  BackfillCheckpoint after(byte[] lastKey, int items, long bytes) {
    BackfillPosition next =
        new BackfillPosition(
            position.purpose(),
            position.partition(),
            Bytes.wrap(lastKey),
            position.itemsDone() + items,
            false);
    return new BackfillCheckpoint(tableId, schemaVersion, group, range, next, bytesDone + bytes);
  }

  Bytes encode() {
    FieldWriter fields =
        new FieldWriter()
            .integer(TABLE, tableId)
            .integer(SCHEMA_VERSION, schemaVersion)
            .integer(GROUP, group.value())
            .bytes(START, range.start().array())
            .bytes(END, range.end().array())
            .integer(PURPOSE, position.purpose())
            .integer(PARTITION, position.partition().value());
    Bytes lastKey = position.lastKey();
    if (lastKey != null) {
      fields.bytes(LAST_KEY, lastKey.array());
    }
    return Bytes.wrap(
        fields.integer(ITEMS, position.itemsDone()).integer(BYTES, bytesDone).toRecord());
  }

  static BackfillCheckpoint decode(Part part) {
    FieldReader fields = FieldReader.ofRecord(part.checkpoint().array());
    return new BackfillCheckpoint(
        (int) fields.integer(TABLE, 0),
        fields.integer(SCHEMA_VERSION, 0),
        group(fields),
        KeyRange.of(fields.bytes(START), fields.bytes(END)),
        new BackfillPosition(
            (int) fields.integer(PURPOSE, 0),
            new PartitionId(fields.integer(PARTITION, 0)),
            fields.has(LAST_KEY) ? Bytes.wrap(fields.bytes(LAST_KEY)) : null,
            fields.integer(ITEMS, 0),
            part.finished()),
        fields.integer(BYTES, 0));
  }

  /** The group of an encoded checkpoint. It stays the same: a move restarts the backfill. */
  static ReplicationGroupId group(Bytes checkpoint) {
    return group(FieldReader.ofRecord(checkpoint.array()));
  }

  private static ReplicationGroupId group(FieldReader fields) {
    return new ReplicationGroupId((int) fields.integer(GROUP, 0));
  }
}
