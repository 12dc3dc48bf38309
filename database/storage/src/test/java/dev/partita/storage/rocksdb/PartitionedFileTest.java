package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Durability;
import dev.partita.storage.WriteSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/** Data files whose index and filter have several partitions. */
class PartitionedFileTest {
  /** Written by {@link #writeItems} when format 8 was new. */
  private static final String FIXTURE = "format-8.sst";

  private static final int ITEMS = 7_000;
  private static final String PREFIX = "k".repeat(200);
  private static final byte[] VALUE = new byte[50];

  @TempDir private Path directory;

  private static byte[] key(int item) {
    return bytes(PREFIX + (10_000 + item));
  }

  private Path writeItems(int format) throws IOException {
    WriteSet writeSet = new WriteSet();
    for (int item = 0; item < ITEMS; item++) {
      writeSet.put(ColumnFamily.ITEMS, key(item), VALUE);
    }
    return write(format, writeSet);
  }

  private Path write(int format, WriteSet writeSet) throws IOException {
    Path store = directory.resolve("store" + format);
    try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC, format)) {
      opened.store.write(writeSet, new WriteSet());
      opened.store.flush();
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(store, "*.sst")) {
      return files.iterator().next();
    }
  }

  private static TableProperties properties(Path file) throws RocksDBException {
    RocksDbLibrary.load();
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      return reader.getTableProperties();
    }
  }

  private static void assertHasAllItems(Path file, String message) throws IOException {
    int item = 0;
    try (DataFile reader = new DataFile(file)) {
      for (DataBlock block = reader.next(); block != null; block = reader.next()) {
        assertFalse(reader.isBehindDamage(), message);
        while (block.next()) {
          assertArrayEquals(key(item++), block.key(), message);
          assertArrayEquals(VALUE, block.value(), message);
        }
      }
      assertFalse(reader.isBehindDamage(), message);
    }
    assertEquals(ITEMS, item, message);
  }

  @Test
  void onlyFormat8HasPartitions() throws Exception {
    assertEquals(0, properties(writeItems(7)).getIndexPartitions());
    Path file = writeItems(8);
    assertTrue(properties(file).getIndexPartitions() > 2);
    assertHasAllItems(file, "intact");
  }

  @Test
  void damageBehindTheDataIsFoundAndLosesNoItem() throws Exception {
    Path file = directory.resolve("000001.sst");
    try (InputStream fixture = PartitionedFileTest.class.getResourceAsStream(FIXTURE)) {
      Files.copy(Objects.requireNonNull(fixture), file);
    }
    int dataBytes = (int) properties(file).getDataSize();
    assertNull(CompactionGuard.findDamage(directory, file.toString(), true));
    assertHasAllItems(file, "intact");
    byte[] whole = Files.readAllBytes(file);
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    // The small blocks are at the end, so the steps shrink towards it.
    for (int at = dataBytes; at < whole.length; ) {
      byte[] damaged = whole.clone();
      damaged[at] ^= (byte) (1 << random.nextInt(8));
      Files.write(file, damaged);
      String message = "seed " + seed + " byte " + at;
      assertNotNull(CompactionGuard.findDamage(directory, file.toString(), true), message);
      assertHasAllItems(file, message);
      at += 1 + random.nextInt(20 + (whole.length - at) / 10);
    }
  }

  @Test
  void aStoreWithADamagedFilterOpensAndNamesTheFile() throws Exception {
    Path file = writeItems(8);
    byte[] damaged = Files.readAllBytes(file);
    damaged[(int) properties(file).getDataSize() + 5_000] ^= 1;
    Files.write(file, damaged);
    try (OpenedStore opened = new OpenedStore(directory.resolve("store8"))) {
      opened.put("z", "new");
      assertEquals("new", opened.get("z"));
      assertEquals(
          file.toString(),
          assertThrows(DamagedFileException.class, () -> opened.store.verify(_ -> {})).file());
      assertEquals(1, opened.store.statistics().damagedFiles());
    }
  }

  @Test
  void aFileWithOnlyARangeDeletionHasNoBlocksAndNoDamage() throws Exception {
    WriteSet writeSet = new WriteSet();
    writeSet.deleteRange(ColumnFamily.ITEMS, bytes("a"), bytes("b"));
    Path file = write(8, writeSet);
    assertNull(CompactionGuard.findDamage(directory, file.toString(), true));
    try (DataFile reader = new DataFile(file)) {
      assertNull(reader.next());
      assertFalse(reader.isBehindDamage());
    }
  }
}
