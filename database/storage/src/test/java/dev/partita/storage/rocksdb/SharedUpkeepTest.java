package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.BackgroundRate.FLOOR_BYTES_PER_SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Durability;
import dev.partita.storage.WriteSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Env;
import org.rocksdb.Priority;

class SharedUpkeepTest {
  private static final long MIB = 1 << 20;
  private static final long SECOND = 1_000_000_000L;

  @TempDir private Path directory;

  @Test
  void idleStoresGiveUpTheirBuffersForABusyOne() throws Exception {
    try (SharedMemory memory = new SharedMemory(8 * MIB, 8 * MIB)) {
      List<RocksDbStore> stores = new ArrayList<>();
      try {
        for (int group = 0; group < 6; group++) {
          Path store = Files.createDirectory(directory.resolve("group" + group));
          stores.add(RocksDbStore.open(store, Durability.NONE, memory, Clock.SYSTEM));
          write(stores.getLast(), 600_000);
        }
        List<RocksDbStore> idle = stores.subList(1, stores.size());
        for (int writes = 0; idle.stream().noneMatch(SharedUpkeepTest::hasFlushed); writes++) {
          assertTrue(writes < 5_000, "only the busy store is flushed");
          write(stores.getFirst(), 50_000);
          Thread.sleep(1);
        }
      } finally {
        stores.forEach(RocksDbStore::close);
      }
    }
  }

  private static boolean hasFlushed(RocksDbStore store) {
    return store.statistics().background().flushBytes() > 0;
  }

  private static void write(RocksDbStore store, int bytes) {
    WriteSet writeSet = new WriteSet();
    writeSet.put(ColumnFamily.ITEMS, OpenedStore.bytes("key"), new byte[bytes]);
    store.write(writeSet, new WriteSet());
  }

  @Test
  void poolsGrowWithProcessorsAndMemory() {
    assertEquals(new BackgroundThreads(2, 2), BackgroundThreads.of(1, 4096 * MIB));
    assertEquals(new BackgroundThreads(4, 8), BackgroundThreads.of(16, 4096 * MIB));
    assertEquals(new BackgroundThreads(4, 16), BackgroundThreads.of(128, 4096 * MIB));
    assertEquals(new BackgroundThreads(4, 2), BackgroundThreads.of(128, 24 * MIB));
    new OpenedStore(directory).close();
    assertTrue(Env.getDefault().getBackgroundThreads(Priority.LOW) >= 2);
    assertTrue(Env.getDefault().getBackgroundThreads(Priority.HIGH) >= 2);
  }

  @Test
  void theRateFollowsIngestAndPendingCompactions() {
    RocksDbLibrary.load();
    try (BackgroundRate rate = new BackgroundRate()) {
      for (long tenth = 1; tenth <= 100; tenth++) {
        rate.update(tenth * SECOND / 10, 10 * MIB, 0, 0);
      }
      assertEquals(3_300, (double) rate.limiter.getBytesPerSecond() / MIB, 100);
      rate.update(100 * SECOND, 0, 3_000 * MIB, 0);
      assertEquals(FLOOR_BYTES_PER_SECOND + 100 * MIB, rate.limiter.getBytesPerSecond());
      rate.lift();
      rate.update(101 * SECOND, 0, 0, 0);
      assertEquals(2_048 * MIB, rate.limiter.getBytesPerSecond());
      rate.restore();
      assertEquals(FLOOR_BYTES_PER_SECOND, rate.limiter.getBytesPerSecond());
    }
  }

  @Test
  void pacedBytesRaiseTheRateOnlyAsLevel0Grows() {
    RocksDbLibrary.load();
    try (BackgroundRate rate = new BackgroundRate()) {
      // 100 MiB a second of a load, and 10 of clients.
      for (long tenth = 1; tenth <= 100; tenth++) {
        rate.paced(10 * MIB);
        rate.update(tenth * SECOND / 10, 11 * MIB, 0, 8);
      }
      assertEquals(64 + 125 + 320, (double) rate.limiter.getBytesPerSecond() / MIB, 20);
      rate.update(10 * SECOND, 0, 0, 15);
      assertEquals(64 + 500 + 320, (double) rate.limiter.getBytesPerSecond() / MIB, 20);
    }
  }

  /** RocksDB keeps the credit of a refill when the rate is lowered. */
  @Test
  void aLiftedLimitLeavesLessThanASecondOfCredit() {
    RocksDbLibrary.load();
    try (BackgroundRate rate = new BackgroundRate()) {
      assertTrue(rate.limiter.getSingleBurstBytes() < FLOOR_BYTES_PER_SECOND);
      rate.update(SECOND, 0, 0, 0);
      rate.lift();
      assertTrue(rate.limiter.getSingleBurstBytes() < FLOOR_BYTES_PER_SECOND);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void onlyTheCompactingThreadLosesPriorityAndOnlyOnce() throws Exception {
    int before = nice();
    FutureTask<Integer> compaction =
        new FutureTask<>(() -> {
          CompactionPriority.lower();
          CompactionPriority.lower();
          return nice();
        });
    Thread.ofPlatform().start(compaction);
    assertEquals(Math.min(19, before + CompactionPriority.NICE_STEPS), compaction.get());
    assertEquals(before, nice());
  }

  /** Source: proc_pid_stat(5), field 19. */
  private static int nice() throws IOException {
    String stat = Files.readString(Path.of("/proc/thread-self/stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
  }
}
