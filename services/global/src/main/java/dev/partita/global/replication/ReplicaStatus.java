package dev.partita.global.replication;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.Comparator;

/**
 * Replication of one table from this region to another. Counts start at zero when a node takes over
 * the table.
 *
 * @param region the receiving region
 * @param lagMillis age of the oldest write that is known to be undelivered; 0 if there is none
 * @param backlogChanges change records that are retained for the receiver
 * @param sentItems writes and scanned items that the receiver has acknowledged
 * @param conflicts writes that lost to a newer version at the receiver
 * @param resyncs scans that began because the backlog overflowed or a member was removed
 * @param heldBackItems writes that the receiver deferred because this region's clock is ahead
 * @param error why replication is failing or held back; empty otherwise
 */
public record ReplicaStatus(
    String table,
    String region,
    State state,
    long lagMillis,
    long backlogChanges,
    long sentItems,
    long conflicts,
    long resyncs,
    long heldBackItems,
    String error) {

  static final Comparator<ReplicaStatus> ORDER =
      Comparator.comparing(ReplicaStatus::table).thenComparing(ReplicaStatus::region);

  /** What the sender is doing. The names are sent between nodes. */
  public enum State {
    /** The subscription is being installed. */
    STARTING,
    /** Writes are sent as they happen. */
    STREAMING,
    /** A scan is pending until other members have caught up. */
    WAITING,
    /** The whole table is being sent, besides new writes. */
    SCANNING,
    /** The receiver defers writes whose time is in its future. */
    HELD_BACK,
    /** The last attempt failed and is being retried. */
    FAILING
  }

  FieldWriter encode() {
    return new FieldWriter()
        .text(1, table)
        .text(2, region)
        .text(3, state.name())
        .integer(4, lagMillis)
        .integer(5, backlogChanges)
        .integer(6, sentItems)
        .integer(7, conflicts)
        .integer(8, resyncs)
        .integer(9, heldBackItems)
        .text(10, error);
  }

  static ReplicaStatus decode(FieldReader fields) {
    return new ReplicaStatus(
        fields.text(1),
        fields.text(2),
        State.valueOf(fields.text(3)),
        fields.integer(4, 0),
        fields.integer(5, 0),
        fields.integer(6, 0),
        fields.integer(7, 0),
        fields.integer(8, 0),
        fields.integer(9, 0),
        fields.text(10));
  }
}
