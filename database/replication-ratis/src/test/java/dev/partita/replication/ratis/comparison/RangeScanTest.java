package dev.partita.replication.ratis.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Durability;
import dev.partita.storage.WritableStore;
import dev.partita.storage.WriteSet;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RangeScanTest {
  private static final byte[] START = {1};
  private static final byte[] END = {2};

  @TempDir Path directory;
  private final SharedMemory memory = new SharedMemory(8 << 20, 16 << 20);
  private final List<Runnable> queued = new ArrayList<>();
  private WritableStore store;

  @BeforeEach
  void open() {
    store = RocksDbStore.open(directory, Durability.LOGGED, memory, Clock.SYSTEM);
    Random random = new Random(1);
    WriteSet rows = new WriteSet();
    for (byte row = 0; row < 100; row++) {
      byte[] value = new byte[10_000];
      random.nextBytes(value);
      rows.put(ColumnFamily.ITEMS, new byte[] {1, row}, value);
    }
    store.write(rows, new WriteSet());
    store.flush();
  }

  @AfterEach
  void close() {
    store.close();
    memory.close();
  }

  private RangeScan start() {
    RangeScan scan =
        new RangeScan(RangeDigest.Range.first(ColumnFamily.ITEMS, Long.MAX_VALUE), Clock.SYSTEM, 1);
    scan.start(store, queued::add);
    return scan;
  }

  private void deleteRows() {
    WriteSet deletion = new WriteSet();
    deletion.deleteRange(ColumnFamily.ITEMS, START, END);
    store.write(deletion, new WriteSet());
  }

  @Test
  void aScanSeesTheStoreAsItWasAtItsMarker() throws IOException {
    RangeScan before = start();
    queued.removeFirst().run();
    RangeScan overtaken = start();

    deleteRows();
    overtaken.start(store, queued::add);
    queued.forEach(Runnable::run);

    assertEquals(before.digest().digest(), overtaken.digest().digest());
    assertTrue(overtaken.digest().isReliable());
  }

  @Test
  void aScanIsUnreliableIfTheFilesOfADeletedTableWereRemovedMeanwhile() throws Exception {
    RangeScan scan = start();

    deleteRows();
    store.reclaim(ColumnFamily.ITEMS, START, END);
    while (store.reclaimCount() == 0) {
      Thread.sleep(5);
    }
    queued.forEach(Runnable::run);

    assertFalse(scan.digest().isReliable());
  }

  @Test
  void aScanLeavesItsRowsOutOfTheBlockCache() throws IOException {
    long before = memory.usedBytes();
    RangeScan scan = start();
    queued.forEach(Runnable::run);

    assertTrue(scan.digest().bytes() > 1_000_000);
    assertTrue(memory.usedBytes() - before < 100_000, "cached " + (memory.usedBytes() - before));
  }

  @Test
  void aCancelledScanLetsTheStoreClose() {
    RangeScan scan = start();

    scan.cancel("replaced");
    store.close();
    queued.forEach(Runnable::run);

    assertEquals("replaced", assertThrows(IOException.class, scan::digest).getMessage());
  }
}
