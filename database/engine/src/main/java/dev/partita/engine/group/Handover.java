package dev.partita.engine.group;

import dev.partita.engine.change.ChangeLogState;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * What a sealed partition passes to its successor besides its records. The source stores it from
 * the seal until the range is cleared.
 */
public final class Handover {
  /** As it was before the seal. */
  final PartitionDescriptor parent;

  final PartitionId child;
  final PartitionCounters counters;

  /** With the last shard closed. */
  final ChangeLogState changeLog;

  final Map<PartitionId, IndexMark> indexMarks;
  final long tombstoneFloor;

  /** The group time of the seal. */
  final long time;

  private final long tokensUntil;

  /** The copy that is complete. */
  final MoveReply.Received received;

  Handover(
      PartitionDescriptor parent,
      PartitionId child,
      PartitionCounters counters,
      ChangeLogState changeLog,
      Map<PartitionId, IndexMark> indexMarks,
      long tombstoneFloor,
      long time,
      long tokensUntil,
      MoveReply.Received received) {
    this.parent = parent;
    this.child = child;
    this.counters = counters;
    this.changeLog = changeLog;
    this.indexMarks = Map.copyOf(indexMarks);
    this.tombstoneFloor = tombstoneFloor;
    this.time = time;
    this.tokensUntil = tokensUntil;
    this.received = received;
  }

  /**
   * When the last token expires that the source had at the seal, in milliseconds since 1970; 0 if
   * it had none. Tokens name no item, so they stay in the source.
   */
  public long tokensUntil() {
    return tokensUntil;
  }

  /** The record that is stored and sent. */
  public byte[] encode() {
    FieldWriter fields =
        new FieldWriter()
            .bytes(1, parent.encode())
            .integer(2, child.value())
            .bytes(3, counters.encode())
            .bytes(4, changeLog.encode())
            .integer(6, tombstoneFloor)
            .integer(7, time)
            .integer(8, received.session())
            .integer(9, received.chunks())
            .integer(10, tokensUntil);
    indexMarks.entrySet().stream()
        .sorted(Comparator.comparingLong(mark -> mark.getKey().value()))
        .forEach(mark ->
            fields.nested(
                5,
                new FieldWriter()
                    .integer(1, mark.getKey().value())
                    .bytes(2, mark.getValue().encode())));
    return fields.toRecord();
  }

  /** Reads what {@link #encode} made. */
  public static Handover decode(byte[] record) {
    FieldReader fields = FieldReader.ofRecord(record);
    Map<PartitionId, IndexMark> marks = new HashMap<>();
    for (FieldReader mark : fields.nested(5)) {
      marks.put(new PartitionId(mark.integer(1, 0)), IndexMark.decode(mark.bytes(2)));
    }
    PartitionCounters counters = PartitionCounters.decode(fields.bytes(3));
    return new Handover(
        PartitionDescriptor.decode(fields.bytes(1)),
        new PartitionId(fields.integer(2, 0)),
        counters,
        ChangeLogState.decode(fields.bytes(4)),
        marks,
        fields.integer(6, 0),
        fields.integer(7, 0),
        fields.integer(10, 0),
        new MoveReply.Received(fields.integer(8, 0), fields.integer(9, 0), counters.itemCount()));
  }
}
