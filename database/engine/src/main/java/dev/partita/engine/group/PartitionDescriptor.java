package dev.partita.engine.group;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.KeyRange;

/**
 * What a group knows of one of its partitions; changed only through the group's log.
 *
 * @param schemaVersion the version of the table's schema that the group uses
 * @param epoch grows whenever the range or the place of the partition changes
 * @param expiryMarks the partition under whose id the marks of expiry lie: this one, or the one of
 *     which it was split off. Several may share one, and each uses the marks of its own range
 */
public record PartitionDescriptor(
    PartitionId id,
    int tableId,
    long schemaVersion,
    long epoch,
    KeyRange range,
    PartitionSchema schema,
    PartitionId expiryMarks) {
  private static final int ID = 1;
  private static final int TABLE_ID = 2;
  private static final int SCHEMA_VERSION = 3;
  private static final int EPOCH = 4;
  private static final int START = 5;
  private static final int END = 6;
  private static final int SCHEMA = 7;
  private static final int EXPIRY_MARKS = 8;

  /** A partition that stores its marks of expiry under its own id. */
  public PartitionDescriptor(
      PartitionId id,
      int tableId,
      long schemaVersion,
      long epoch,
      KeyRange range,
      PartitionSchema schema) {
    this(id, tableId, schemaVersion, epoch, range, schema, id);
  }

  /** A copy whose marks of expiry are stored under another id. */
  public PartitionDescriptor withExpiryMarks(PartitionId under) {
    return new PartitionDescriptor(id, tableId, schemaVersion, epoch, range, schema, under);
  }

  /**
   * Whether this equals {@code asked}, apart from the place of the marks of expiry, which the group
   * chooses itself.
   */
  public boolean says(PartitionDescriptor asked) {
    return equals(asked.withExpiryMarks(expiryMarks));
  }

  /** This descriptor as stored by versions that did not list the global indexes. */
  public PartitionDescriptor withoutIndexNumbers() {
    return new PartitionDescriptor(
        id, tableId, schemaVersion, epoch, range, schema.withoutIndexNumbers(), expiryMarks);
  }

  /** Whether this partition has taken over some of the keys that an older one had. */
  public boolean succeeds(PartitionId older, KeyRange keys) {
    return id.value() > older.value() && !range.isEmpty() && keys.contains(range);
  }

  /** The record that is stored. */
  public byte[] encode() {
    return fields().toRecord();
  }

  /** The fields of that record, to which a message may add its own. */
  public FieldWriter fields() {
    return new FieldWriter()
        .integer(ID, id.value())
        .integer(TABLE_ID, tableId)
        .integer(SCHEMA_VERSION, schemaVersion)
        .integer(EPOCH, epoch)
        .bytes(START, range.start().array())
        .bytes(END, range.end().array())
        .nested(SCHEMA, schema.encode())
        .integer(EXPIRY_MARKS, expiryMarks.value());
  }

  /** Reads what {@link #encode} made. */
  public static PartitionDescriptor decode(byte[] record) {
    FieldReader fields = FieldReader.ofRecord(record);
    long id = fields.integer(ID, 0);
    return new PartitionDescriptor(
        new PartitionId(id),
        (int) fields.integer(TABLE_ID, 0),
        fields.integer(SCHEMA_VERSION, 0),
        fields.integer(EPOCH, 0),
        KeyRange.of(fields.bytes(START), fields.bytes(END)),
        fields.nested(SCHEMA).stream()
            .map(PartitionSchema::decode)
            .findFirst()
            .orElse(PartitionSchema.PLAIN),
        new PartitionId(fields.integer(EXPIRY_MARKS, id)));
  }
}
