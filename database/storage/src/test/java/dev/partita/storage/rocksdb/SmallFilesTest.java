package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Directories;
import dev.partita.storage.Durability;
import dev.partita.storage.WriteSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Keys are written in order, so RocksDB alone would keep a file for each flush. */
class SmallFilesTest {
  @TempDir private Path directory;

  private static byte[] key(int number) {
    return OpenedStore.bytes("key" + (1_000_000 + number));
  }

  private static byte[] value(int number, int bytes) {
    byte[] value = new byte[bytes];
    new SplittableRandom(number).nextBytes(value);
    return value;
  }

  private static void writeFiles(RocksDbStore store, ColumnFamily family, int files, int bytes) {
    for (int number = 0; number < files; number++) {
      WriteSet writeSet = new WriteSet();
      writeSet.put(family, key(number), value(number, bytes));
      store.write(writeSet, new WriteSet());
      store.flush();
    }
  }

  private long files() throws IOException {
    return Directories.names(directory).stream().filter(name -> name.endsWith(".sst")).count();
  }

  private void awaitMerged(OpenedStore opened, ColumnFamily family, int items, int bytes)
      throws Exception {
    while (files() > items * 2 / 3) {
      Thread.sleep(50);
    }
    for (int number = 0; number < items; number++) {
      assertArrayEquals(value(number, bytes), opened.store.get(family, key(number)));
    }
    assertEquals(0, opened.damages.size());
  }

  @Test
  @Tag("slow")
  void filesAreMergedWhileTheStoreIsWritten() throws Exception {
    try (OpenedStore opened = new OpenedStore(directory, Durability.ASYNC)) {
      // Lets the pass that follows the start end.
      Thread.sleep(SmallFiles.PAUSE_MILLIS + 200);
      // A flush of large incompressible items slightly exceeds the write buffer of 4 MiB.
      writeFiles(opened.store, ColumnFamily.ITEMS, 52, 4_300_000);
      awaitMerged(opened, ColumnFamily.ITEMS, 52, 4_300_000);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ITEMS", "CHANGES"})
  void filesOfAnEarlierRunAreMergedAfterTheStart(ColumnFamily family) throws Exception {
    int items = 3 * SmallFiles.RUN_FILES;
    try (OpenedStore opened = new OpenedStore(directory, Durability.ASYNC)) {
      writeFiles(opened.store, family, items, 100);
    }
    try (OpenedStore opened = new OpenedStore(directory, Durability.ASYNC)) {
      awaitMerged(opened, family, items, 100);
    }
  }
}
