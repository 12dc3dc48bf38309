package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.partita.base.Clock;
import dev.partita.engine.change.Version;
import dev.partita.storage.Durability;
import dev.partita.storage.Snapshot;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tombstones in RocksDB, whose key order and range deletions the other tests only imitate. */
class TombstonesTest {
  private static final int TABLE = 1;
  private static final int NEIGHBOUR = 2;

  private static byte[] key(int tableId, int number) {
    return ItemKeyFormat.encode(tableId, new byte[] {(byte) number}, new byte[0]);
  }

  private static void write(RocksDbStore store, Consumer<WriteSet> changes) {
    WriteSet writeSet = new WriteSet();
    changes.accept(writeSet);
    store.write(writeSet, new WriteSet());
  }

  private static List<Long> times(RocksDbStore store, int tableId) {
    KeyRange all =
        KeyRange.of(ItemKeyFormat.hashBoundary(tableId, 0), ItemKeyFormat.tableEnd(tableId));
    try (Snapshot snapshot = store.snapshot()) {
      return VersionsPart.read(snapshot, tableId, all, Long.MAX_VALUE).writes().stream()
          .map(write -> write.version().time())
          .sorted()
          .toList();
    }
  }

  @Test
  void collectionSurvivesARestartAndSparesOtherTables(@TempDir Path directory) {
    try (SharedMemory memory = new SharedMemory(8 << 20, 8 << 20)) {
      try (RocksDbStore store =
          RocksDbStore.open(directory, Durability.SYNC, memory, Clock.SYSTEM)) {
        write(
            store,
            writeSet -> {
              Tombstones.put(writeSet, key(TABLE, 1), new Version(1, 0), 10, 1);
              Tombstones.put(writeSet, key(TABLE, 2), new Version(2, 0), 20, 2);
              Tombstones.put(writeSet, key(TABLE, 1), new Version(3, 0), 30, 3);
              Tombstones.put(writeSet, key(NEIGHBOUR, 1), new Version(4, 0), 10, 1);
            });
        write(store, writeSet -> assertFalse(Tombstones.collect(store, TABLE, 29, writeSet)));
      }
      try (RocksDbStore store =
          RocksDbStore.open(directory, Durability.SYNC, memory, Clock.SYSTEM)) {
        assertEquals(20, Tombstones.floor(store, TABLE));
        assertEquals(List.of(3L), times(store, TABLE));
        write(store, writeSet -> Tombstones.removeAll(TABLE, writeSet));
        assertEquals(0, Tombstones.floor(store, TABLE));
        assertEquals(List.of(), times(store, TABLE));
        assertEquals(List.of(4L), times(store, NEIGHBOUR));
      }
    }
  }
}
