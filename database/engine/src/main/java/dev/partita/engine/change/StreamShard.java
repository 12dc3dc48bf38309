package dev.partita.engine.change;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * A part of a stream: the changes of one partition between two sequences.
 *
 * @param number counts the shards of the partition, over all its streams
 * @param parent the shard before it in the same stream; null for none
 * @param firstSequence the least sequence that a record of it may have
 * @param lastSequence the greatest; {@link #OPEN} while it is open
 * @param opened milliseconds since 1970
 * @param closed milliseconds since 1970, 0 while it is open
 */
public record StreamShard(
    long streamId,
    int number,
    @Nullable Parent parent,
    long firstSequence,
    long lastSequence,
    long opened,
    long closed) {
  /** The last sequence of a shard that is still written. */
  public static final long OPEN = Long.MAX_VALUE;

  private static final int STREAM_ID = 1;
  private static final int NUMBER = 2;
  private static final int PARENT_NUMBER = 3;
  private static final int FIRST_SEQUENCE = 4;
  private static final int LAST_SEQUENCE = 5;
  private static final int OPENED = 6;
  private static final int CLOSED = 7;
  private static final int PARENT_PARTITION = 8;
  private static final int PARENT_OPENED = 9;

  /**
   * Identifies the parent of a shard: a shard of the same partition or, after a split, of the
   * partition that was split.
   *
   * @param partition the id of its partition
   * @param number as {@link StreamShard#number}
   * @param opened as {@link StreamShard#opened}
   */
  public record Parent(long partition, int number, long opened) {}

  /** Whether records are still added. */
  public boolean isOpen() {
    return lastSequence == OPEN;
  }

  StreamShard close(long sequence, long now) {
    return new StreamShard(streamId, number, parent, firstSequence, sequence, opened, now);
  }

  FieldWriter encode() {
    FieldWriter fields =
        new FieldWriter()
            .integer(STREAM_ID, streamId)
            .integer(NUMBER, number)
            .integer(FIRST_SEQUENCE, firstSequence)
            .integer(LAST_SEQUENCE, lastSequence)
            .integer(OPENED, opened)
            .integer(CLOSED, closed);
    return parent == null
        ? fields
        : fields
            .integer(PARENT_NUMBER, parent.number)
            .integer(PARENT_PARTITION, parent.partition)
            .integer(PARENT_OPENED, parent.opened);
  }

  static StreamShard decode(FieldReader fields) {
    return new StreamShard(
        fields.integer(STREAM_ID, 0),
        (int) fields.integer(NUMBER, 0),
        fields.has(PARENT_NUMBER)
            ? new Parent(
                fields.integer(PARENT_PARTITION, 0),
                (int) fields.integer(PARENT_NUMBER, 0),
                fields.integer(PARENT_OPENED, 0))
            : null,
        fields.integer(FIRST_SEQUENCE, 0),
        fields.integer(LAST_SEQUENCE, 0),
        fields.integer(OPENED, 0),
        fields.integer(CLOSED, 0));
  }
}
