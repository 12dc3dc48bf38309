package dev.partita.engine.group;

import java.util.List;

/** What a group reports in response to a {@link MoveStep}. */
public sealed interface MoveReply {
  /**
   * What the target has stored.
   *
   * @param chunks how many of the session's chunks
   * @param items how many items they amount to
   */
  record Received(long session, long chunks, long items) implements MoveReply {
    /** No chunk yet. */
    public static final Received NOTHING = new Received(MoveStep.NO_SESSION, 0, 0);
  }

  /**
   * Records of the range, as they were when the chunk was read.
   *
   * @param hasChanges whether the target may have older values of the records
   * @param changesLeft how many changed records wait for later chunks
   * @param bytesCopied of items and local index rows so far, by AWS's rules
   * @param bytesTotal the same in the partition
   */
  record Chunk(
      long session,
      long number,
      List<CopiedRecord> records,
      boolean hasChanges,
      Remaining remaining,
      int changesLeft,
      long bytesCopied,
      long bytesTotal)
      implements MoveReply {
    /** Whether the target need not get it. Its number is then used again. */
    public boolean isSkipped() {
      return records.isEmpty() && number > 0;
    }

    /** The approximate size in bytes, in memory or encoded. */
    public int bytes() {
      return records.stream().mapToInt(CopiedRecord::bytes).sum();
    }
  }

  /**
   * A {@link Chunk} without its records.
   *
   * @param bytes the size of the records
   */
  record Offered(
      long session,
      long number,
      int bytes,
      boolean hasChanges,
      Remaining remaining,
      int changesLeft,
      long bytesCopied,
      long bytesTotal)
      implements MoveReply {
    /** See {@link Chunk#isSkipped}. */
    public boolean isSkipped() {
      return bytes == 0 && number > 0;
    }
  }

  /** The target responded to a forwarded chunk with {@code outcome} instead of storing it. */
  record Undelivered(Outcome outcome) implements MoveReply {}

  /** What is left to copy after a chunk. The names are sent between nodes. */
  enum Remaining {
    SCAN,
    CHANGES,
    NOTHING
  }

  /** The parent is sealed: the move can only go forward. */
  record Sealed(Handover handover) implements MoveReply {}

  /** The session cannot be continued; the copy must start again. */
  record SessionLost() implements MoveReply {}

  /**
   * The move cannot succeed.
   *
   * @param reason for users
   */
  record Rejected(String reason) implements MoveReply {}
}
