package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Durability;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.ItemKeyFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Data files written by RocksDB can be read without it, damaged or not. */
@ParameterizedClass
@ValueSource(ints = {7, 8})
class DataFileTest {
  private static final int ITEMS = 3000;

  /** The maximum number of items in a block of 8 KiB, if the smallest ones are compressed. */
  private static final int BLOCK_ITEMS_MAX = 100;

  @Parameter int format;
  @TempDir Path temporary;
  private Path file;
  private byte[] whole = {};

  @BeforeEach
  void writeAFile() throws IOException {
    Path store = temporary.resolve("store");
    WriteSet writeSet = new WriteSet();
    for (int item = 0; item < ITEMS; item++) {
      writeSet.put(ColumnFamily.ITEMS, OpenedStore.bytes(key(item)), value(item));
    }
    write(store, writeSet);
    file = largest(store);
    whole = Files.readAllBytes(file);
  }

  private void write(Path store, WriteSet writeSet) {
    try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC, format)) {
      opened.store.write(writeSet, new WriteSet());
      opened.store.flush();
    }
  }

  private static Path largest(Path store) throws IOException {
    try (Stream<Path> files = Files.list(store)) {
      return files
          .filter(path -> path.toString().endsWith(".sst"))
          .max(Comparator.comparingLong(path -> path.toFile().length()))
          .orElseThrow();
    }
  }

  private static String key(int item) {
    return "key%05d".formatted(item);
  }

  /** Some values compress well, some do not, some fill a block alone. */
  private static byte[] value(int item) {
    Random random = new Random(item);
    byte[] value = new byte[item % 500 == 0 ? 300_000 : 100 + item % 70];
    if (item / 100 % 2 == 0) {
      random.nextBytes(value);
    } else {
      Arrays.fill(value, (byte) item);
    }
    return value;
  }

  /** The entries read, and the gaps where something is missing. */
  private record Read(Map<String, byte[]> entries, List<String> gaps) {}

  private Read read(byte[] content) throws IOException {
    Files.write(file, content);
    Read read = new Read(new HashMap<>(), new ArrayList<>());
    try (DataFile reader = new DataFile(file)) {
      String last = "";
      for (DataBlock block = reader.next(); block != null; block = reader.next()) {
        assertTrue(block.next());
        if (reader.isBehindDamage()) {
          read.gaps.add(last + ".." + text(block.key()));
        }
        do {
          assertEquals(DataBlock.PUT, block.kind());
          last = text(block.key());
          read.entries.put(last, block.value());
        } while (block.next());
      }
      if (reader.isBehindDamage()) {
        read.gaps.add(last + "..");
      }
    }
    return read;
  }

  private static String text(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }

  /** Everything read is correct, and everything missing is in a gap. */
  private static void check(Read read, String message) {
    for (int item = 0; item < ITEMS; item++) {
      String key = key(item);
      byte[] found = read.entries.get(key);
      if (found == null) {
        assertTrue(read.gaps.stream().anyMatch(gap -> isIn(key, gap)), message + " lacks " + key);
      } else {
        assertArrayEquals(value(item), found, message);
      }
    }
  }

  private static boolean isIn(String key, String gap) {
    int middle = gap.indexOf("..");
    String end = gap.substring(middle + 2);
    return gap.substring(0, middle).compareTo(key) < 0 && (end.isEmpty() || key.compareTo(end) < 0);
  }

  @Test
  void everythingIsReadThatRocksDbWrote() throws IOException {
    Read read = read(whole);
    assertEquals(List.of(), read.gaps);
    check(read, "whole");
  }

  /** RocksDB marks the index of such a file. */
  @Test
  void theIndexOfEvenlySpreadKeysIsRead() throws IOException {
    Path store = temporary.resolve("even");
    WriteSet writeSet = new WriteSet();
    for (int item = 0; item < ITEMS; item++) {
      byte[] key = ItemKeyFormat.encode(1, OpenedStore.bytes(key(item)), new byte[0]);
      writeSet.put(ColumnFamily.ITEMS, key, new byte[100]);
    }
    write(store, writeSet);
    try (DataFile reader = new DataFile(largest(store))) {
      assertTrue(reader.seekBefore(0));
      int entries = 0;
      for (DataBlock block = reader.next(); block != null; block = reader.next()) {
        while (block.next()) {
          entries++;
        }
      }
      assertEquals(ITEMS, entries);
    }
  }

  /** RocksDB gives up the whole file if the byte is in its index or footer. */
  @Test
  void aDamagedByteTakesTheBlockInWhichItLiesAndNothingElse() throws IOException {
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < 60; round++) {
      int behindData = round % 2 == 0 ? 0 : whole.length - 2_500;
      int position = behindData + random.nextInt(whole.length - behindData);
      String message = "seed " + seed + " byte " + position;
      byte[] damaged = whole.clone();
      damaged[position] ^= (byte) (1 << random.nextInt(8));
      Read read = read(damaged);
      check(read, message);
      int missing = ITEMS - read.entries.size();
      assertTrue(missing <= BLOCK_ITEMS_MAX && missing > 0 == !read.gaps.isEmpty(), message);
      assertTrue(read.gaps.size() <= 1 && (behindData == 0 || missing == 0), message);
    }
  }

  @Test
  void aFileThatLostItsEndGivesWhatIsLeft() throws IOException {
    for (int length : new int[] {0, 10, whole.length / 2, whole.length - 10_000}) {
      Read read = read(Arrays.copyOf(whole, length));
      check(new Read(read.entries, List.of("..")), "length " + length);
      int least = (int) ((long) ITEMS * (length - 700_000) / whole.length);
      assertTrue(read.entries.size() >= least, length + " bytes gave " + read.entries.size());
    }
  }
}
