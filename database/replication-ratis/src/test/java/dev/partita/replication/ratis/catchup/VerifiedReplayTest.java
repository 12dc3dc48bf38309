package dev.partita.replication.ratis.catchup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.base.Clock;
import dev.partita.base.Format;
import dev.partita.replication.BatchId;
import dev.partita.replication.LogEntry;
import dev.partita.replication.ratis.Tampering;
import dev.partita.replication.ratis.store.LogMessage;
import dev.partita.replication.ratis.store.Replica;
import dev.partita.replication.ratis.store.TermHistory;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Durability;
import dev.partita.storage.StorageException;
import dev.partita.storage.WriteSet;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store has batch 1 at entry 0 of term 1. The source's term 1 ends at 3, and it is at 9. */
class VerifiedReplayTest {
  private final SharedMemory memory = new SharedMemory(8 << 20, 16 << 20);
  private Replica replica;
  private VerifiedReplay replay;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    replica = new Replica(RocksDbStore.open(directory, Durability.LOGGED, memory, Clock.SYSTEM));
    replay = new VerifiedReplay(replica);
    replay.follow(history(TermIndex.valueOf(1, 3), TermIndex.valueOf(3, 9)));
    replay.accept(entry(1, 0, 1));
  }

  @AfterEach
  void close() {
    replica.store().close();
    memory.close();
  }

  private static TermHistory history(TermIndex... entries) {
    return new TermHistory(List.of(entries));
  }

  private static List<ByteString> messages(long epoch, long batch, long id, int bytes) {
    WriteSet writeSet = new WriteSet();
    writeSet.put(ColumnFamily.ITEMS, ("batch" + batch).getBytes(UTF_8), new byte[bytes]);
    return LogMessage.of(
        new LogEntry(epoch, batch, new BatchId(id, batch), batch, writeSet, false),
        Format.NEWEST.number());
  }

  private static LogEntryProto entry(long term, long index, long batch) {
    return entry(term, index, messages(term, batch, 0, 1).getFirst());
  }

  private static LogEntryProto entry(long term, long index, ByteString message) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(message))
        .build();
  }

  @Test
  void onlyTheNextEntryOfTheSourcesHistoryIsApplied() {
    replay.accept(entry(1, 2, 2));
    replay.accept(entry(2, 1, 2));
    assertEquals(TermIndex.valueOf(1, 0), replica.applied());
    for (int index = 0; index <= 4; index++) {
      replay.accept(entry(1, index, index + 1));
    }
    assertEquals(TermIndex.valueOf(1, 3), replica.applied());
    assertNull(Tampering.item(replica.store(), "batch5"));
    replay.accept(entry(3, 4, 5));
    assertEquals(5, replica.position().batchNumber());
  }

  @Test
  void aHistoryMustShowTheStoresLastEntry() {
    assertThrows(IOException.class, () -> replay.follow(history(TermIndex.valueOf(3, 9))));
    assertThrows(IOException.class, () -> replay.follow(history()));
    // As after a forced recovery from a replica that lacked the entry.
    assertThrows(StorageException.class, () -> replay.follow(history(TermIndex.valueOf(1_001, 0))));
  }

  @Test
  void anotherBatchAtTheSameEntryEndsTheReplay() {
    LogEntryProto other = entry(1, 0, messages(1, 1, 7, 1).getFirst());
    assertThrows(StorageException.class, () -> replay.accept(other));
  }

  @Test
  void aMissingBatchEndsTheReplay() {
    assertThrows(StorageException.class, () -> replay.accept(entry(1, 1, 3)));
  }

  @Test
  void aMissingPieceEndsTheReplay() {
    ByteString end = messages(1, 2, 0, 1_500_000).getLast();
    assertThrows(StorageException.class, () -> replay.accept(entry(1, 1, end)));
  }

  @Test
  void anEntryOfAnotherLeadershipIsSkippedAndALargeOneIsJoined() {
    replay.accept(entry(1, 1, messages(0, 2, 0, 1).getFirst()));
    assertEquals(1, replica.position().batchNumber());
    List<ByteString> large = messages(1, 2, 0, 1_500_000);
    replay.accept(entry(1, 2, large.getFirst()));
    replay.accept(entry(1, 3, large.getLast()));
    assertEquals(2, replica.position().batchNumber());
  }
}
