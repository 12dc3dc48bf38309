package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.storage.CachedRead;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Durability;
import dev.partita.storage.WriteSet;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedMemoryTest {
  private static final WriteSet NOTHING = new WriteSet();

  @TempDir private Path directory;

  @Test
  void writesThatAreFasterThanTheDiskWaitForIt() {
    byte[] value = new byte[64 << 10];
    new Random(1).nextBytes(value);
    long most = 0;
    try (OpenedStore opened = new OpenedStore(directory, Durability.ASYNC)) {
      for (int write = 0; write < 2_000; write++) {
        WriteSet writeSet = new WriteSet();
        writeSet.put(ColumnFamily.ITEMS, OpenedStore.bytes("key" + write), value);
        opened.store.write(writeSet, NOTHING);
        most = Math.max(most, opened.store.statistics().writeBufferBytes());
      }
    }
    assertTrue(most <= 10 << 20, "write buffers took " + most);
  }

  @ParameterizedTest
  @CsvSource({"16,LOGGED,8", "256,LOGGED,64", "768,LOGGED,96", "2048,LOGGED,128", "2048,SYNC,64"})
  void onlyReplicasOnLargeNodesGetLargerWriteBuffers(
      long nodeMebibytes, Durability durability, long expected) {
    try (SharedMemory memory = new SharedMemory(8 << 20, nodeMebibytes << 20);
        StoreOptions options = new StoreOptions(directory, durability, memory, -1)) {
      assertEquals(expected, options.bufferBytes() >> 20);
      assertTrue(options.targetFileBytes() <= 64 << 20, "data files keep their size");
    }
  }

  /** Long keys and one item per block make an index of 2 MB, an eighth of the cache. */
  @Test
  void aLargeIndexStaysInASmallCache() throws InterruptedException {
    String prefix = "k".repeat(2_000);
    try (OpenedStore opened = new OpenedStore(directory, Durability.ASYNC, /* format= */ 7)) {
      // The eighth file starts a compaction. The indexes of level 0 are pinned; its output's is
      // not.
      for (int file = 0; file < 8; file++) {
        for (int item = file; item < 1_000; item += 8) {
          opened.put(prefix + item, "v".repeat(8_192));
        }
        opened.store.flush();
      }
      while (largeDataFiles() > 1) {
        Thread.sleep(10);
      }
      assertEquals("v".repeat(8_192), opened.get(prefix + 500));
      assertInstanceOf(
          CachedRead.Found.class,
          opened.store.getCached(ColumnFamily.ITEMS, OpenedStore.bytes(prefix + 500)));
    }
  }

  /** Leaves out the small files of the log position. */
  private long largeDataFiles() {
    return Stream.of(directory.toFile().listFiles())
        .filter(file -> file.getName().endsWith(".sst") && file.length() > 5_000)
        .count();
  }

  @Test
  void buffersThatAreNearlyEmptyAreNotFlushed() throws IOException {
    try (SharedMemory memory = new SharedMemory(8 << 20, 8 << 20)) {
      List<RocksDbStore> stores = new ArrayList<>();
      for (int group = 0; group < 4; group++) {
        Path store = Files.createDirectory(directory.resolve("group" + group));
        stores.add(RocksDbStore.open(store, Durability.ASYNC, memory, Clock.SYSTEM));
      }
      for (int write = 0; write < 100; write++) {
        WriteSet writeSet = new WriteSet();
        for (ColumnFamily family : ColumnFamily.values()) {
          writeSet.put(family, OpenedStore.bytes("key" + write), OpenedStore.bytes("value"));
        }
        stores.forEach(store -> store.write(writeSet, NOTHING));
      }
      for (int group = 0; group < stores.size(); group++) {
        try (DirectoryStream<Path> files =
            Files.newDirectoryStream(directory.resolve("group" + group), "*.sst")) {
          List<Path> flushed = new ArrayList<>();
          files.forEach(flushed::add);
          assertEquals(List.of(), flushed);
        }
      }
      stores.forEach(RocksDbStore::close);
    }
  }
}
