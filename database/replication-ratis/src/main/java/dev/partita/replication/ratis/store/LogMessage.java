package dev.partita.replication.ratis.store;

import dev.partita.base.Format;
import dev.partita.replication.BatchId;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ratis.config.LogBudget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * What a message of the Raft log says. Form: {@code docs/internals/formats.md}.
 *
 * <p>An entry is one message, or several if it is larger than Ratis's buffers: pieces, which change
 * nothing, and the end, with which all of it takes effect.
 */
public sealed interface LogMessage {
  /** The most bytes of an entry that one message carries. */
  int PIECE_BYTES_MAX = LogBudget.MESSAGE_BYTES_MAX - 1024;

  byte RENEWAL = 1;
  byte PIECE = 2;
  byte ENTRY = 3;
  byte FAREWELL = 4;

  /**
   * Changes nothing. Once it is committed, its sender has led when it sent it. An {@code id} that
   * was announced to the replicas marks the position at which they compare their stores.
   */
  record Renewal(long id) implements LogMessage {}

  /** Its sender answers no reads any more and logs no entries, in this term. */
  record Farewell() implements LogMessage {}

  /** Bytes of an entry's write set from {@code offset} on; more follow. */
  record Piece(BatchId batchId, int offset, ByteString bytes) implements LogMessage {}

  /** The end of an entry, or all of it. {@code size} is that of the whole write set. */
  record Entry(LogPosition position, int size, ByteString end) implements LogMessage {}

  /** The message of a {@link Renewal}. */
  static ByteString renewal(long id) {
    return ByteString.copyFrom(ByteBuffer.allocate(9).put(RENEWAL).putLong(id).flip());
  }

  /** The message of a {@link Farewell}. */
  static ByteString farewell() {
    return ByteString.copyFrom(new byte[] {FAREWELL});
  }

  /** The messages of an entry, in order, for a cluster that writes {@code format}. */
  static List<ByteString> of(LogEntry entry, int format) {
    byte[] writeSet =
        format >= Format.IMAGE_REFERENCES.number()
            ? entry.writeSet().encodeWithReferences()
            : entry.writeSet().encode();
    List<ByteString> messages = new ArrayList<>();
    int offset = 0;
    for (; writeSet.length - offset > PIECE_BYTES_MAX; offset += PIECE_BYTES_MAX) {
      ByteBuffer header = ByteBuffer.allocate(1 + 2 * Long.BYTES + Integer.BYTES).put(PIECE);
      putId(header, entry.batchId()).putInt(offset);
      messages.add(concat(header, writeSet, offset, PIECE_BYTES_MAX));
    }
    ByteBuffer header = ByteBuffer.allocate(1 + 5 * Long.BYTES + Integer.BYTES).put(ENTRY);
    putId(header, entry.batchId())
        .putLong(entry.groupEpoch())
        .putLong(entry.batchNumber())
        .putLong(entry.hybridTime())
        .putInt(writeSet.length);
    messages.add(concat(header, writeSet, offset, writeSet.length - offset));
    return messages;
  }

  private static ByteBuffer putId(ByteBuffer header, BatchId id) {
    return header.putLong(id.high()).putLong(id.low());
  }

  private static ByteString concat(ByteBuffer header, byte[] bytes, int offset, int length) {
    return ByteString.copyFrom(header.flip())
        .concat(UnsafeByteOperations.unsafeWrap(bytes, offset, length));
  }

  /**
   * Reads a message.
   *
   * @throws IllegalArgumentException if it is none
   */
  static LogMessage read(ByteString message) {
    ByteBuffer header =
        ByteBuffer.wrap(message.substring(0, Math.min(message.size(), 64)).toByteArray());
    try {
      byte kind = header.get();
      if (kind == RENEWAL) {
        return new Renewal(header.getLong());
      }
      if (kind == FAREWELL) {
        return new Farewell();
      }
      BatchId id = new BatchId(header.getLong(), header.getLong());
      if (kind == PIECE) {
        int offset = header.getInt();
        return new Piece(id, offset, message.substring(header.position()));
      }
      if (kind == ENTRY) {
        LogPosition position =
            new LogPosition(header.getLong(), header.getLong(), id, header.getLong());
        int size = header.getInt();
        return new Entry(position, size, message.substring(header.position()));
      }
      throw new IllegalArgumentException("message of the Raft log of unknown kind " + kind);
    } catch (java.nio.BufferUnderflowException e) {
      throw new IllegalArgumentException("message of the Raft log ends early", e);
    }
  }
}
