package dev.partita.engine.group;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.KeyRange;

/**
 * The copy of a partition that is moving into this group. It has no descriptor, so no request and
 * no side flow sees it.
 *
 * @param chunks how many chunks of the session are stored
 * @param counters of what is stored
 */
record IncomingPartition(
    PartitionId id,
    int tableId,
    KeyRange range,
    long session,
    long chunks,
    PartitionCounters counters) {
  /** Names the places of its records. */
  PartitionDescriptor descriptor() {
    return new PartitionDescriptor(id, tableId, 0, 0, range, PartitionSchema.PLAIN);
  }

  MoveReply.Received received() {
    return new MoveReply.Received(session, chunks, counters.itemCount());
  }

  byte[] encode() {
    return new FieldWriter()
        .integer(1, id.value())
        .integer(2, tableId)
        .bytes(3, range.start().array())
        .bytes(4, range.end().array())
        .integer(5, session)
        .integer(6, chunks)
        .bytes(7, counters.encode())
        .toRecord();
  }

  static IncomingPartition decode(byte[] record) {
    FieldReader fields = FieldReader.ofRecord(record);
    return new IncomingPartition(
        new PartitionId(fields.integer(1, 0)),
        (int) fields.integer(2, 0),
        KeyRange.of(fields.bytes(3), fields.bytes(4)),
        fields.integer(5, 0),
        fields.integer(6, 0),
        PartitionCounters.decode(fields.bytes(7)));
  }
}
