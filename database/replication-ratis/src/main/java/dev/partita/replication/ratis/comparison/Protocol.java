package dev.partita.replication.ratis.comparison;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;

/**
 * The requests of a comparison and their responses, both as records of fields. Numbers never
 * change. A replica rejects a kind that it does not know, and is then reported as not compared.
 */
final class Protocol {
  /**
   * Returns {@link #SESSION}, {@link #DISPUTES}, {@link #IS_COPY}, any {@link #CHECKPOINT}, and on
   * the leader the {@link #MEMBER}s.
   */
  static final int STATUS = 1;

  /** Has the leader commit the {@link #MARKER}; returns {@link #IS_REACHED}. */
  static final int MARK = 2;

  /** Has a replica scan a range when it applies the {@link #MARKER}. */
  static final int ANNOUNCE = 3;

  /** Returns {@link #IS_REACHED}, and the {@link #DIGEST} once the scan has finished. */
  static final int COLLECT = 4;

  /** Returns the {@link #CHECKSUM} of the known entries from {@link #FIRST} to {@link #LAST}. */
  static final int ENTRIES = 5;

  /** The replica's store equals those of a majority. */
  static final int CONFIRM = 6;

  /** The replica differs from the {@link #MAJORITY}. */
  static final int SET_ASIDE = 7;

  /** The replica differs from another one, and is not part of a majority. */
  static final int DISPUTE = 8;

  /** All replicas were compared, so none needs to do that again soon. */
  static final int COMPLETE = 9;

  /** Stores a {@link #CHECKPOINT}. A replica that rejects this is still compared. */
  static final int SAVE = 10;

  // The fields.
  static final int KIND = 1;

  /** Identifies the replica's store. A request for another one is rejected. */
  static final int SESSION = 2;

  static final int MEMBER = 3;
  static final int MARKER = 4;
  static final int IS_REACHED = 5;
  static final int FAMILY = 6;
  static final int KEY = 7;
  static final int BYTES = 8;
  static final int DIGEST = 9;
  static final int IS_RELIABLE = 10;
  static final int FIRST = 11;
  static final int LAST = 12;
  static final int CHECKSUM = 13;
  static final int REASON = 14;
  static final int MAJORITY = 15;

  /** How often the replica was disputed. A confirmation with an older count is rejected. */
  static final int DISPUTES = 16;

  /** Whether the store was copied from a disputed replica. */
  static final int IS_COPY = 17;

  /** In a dispute: no other replicas form a majority either. */
  static final int HAS_NO_MAJORITY = 18;

  /** An encoded {@link Checkpoint}. */
  static final int CHECKPOINT = 19;

  // The fields of a member.
  private static final int NODE = 1;
  private static final int INCARNATION = 2;
  private static final int HOST = 3;
  private static final int PORT = 4;
  private static final int VOTES = 5;

  private Protocol() {}

  static FieldWriter encode(Participant member) {
    return new FieldWriter()
        .text(NODE, member.node())
        .integer(INCARNATION, member.incarnation())
        .text(HOST, member.host())
        .integer(PORT, member.port())
        .integer(VOTES, member.votes() ? 1 : 0);
  }

  static Participant decode(FieldReader member) {
    return new Participant(
        member.text(NODE),
        (int) member.integer(INCARNATION, 0),
        member.text(HOST),
        (int) member.integer(PORT, 0),
        member.integer(VOTES, 0) != 0);
  }
}
