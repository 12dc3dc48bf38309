package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DamagedRange;
import dev.partita.storage.Direction;
import dev.partita.storage.Directories;
import dev.partita.storage.Durability;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damage to data files and to RocksDB's own records about them. */
class DamagedStoreTest {
  private static final int ITEMS = 2000;

  @TempDir Path temporary;
  private Path store;

  @BeforeEach
  void writeAStore() {
    store = temporary.resolve("store");
    try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC)) {
      for (int item = 0; item < ITEMS; item++) {
        opened.put(key(item), value(item));
      }
      opened.store.flush();
    }
  }

  private static String key(int item) {
    return "key%05d".formatted(item);
  }

  /** Random text, so that blocks stay large and every bit matters. */
  private static String value(int item) {
    Random random = new Random(item);
    StringBuilder value = new StringBuilder();
    for (int index = 0; index < 10; index++) {
      value.append(Long.toString(random.nextLong(), 36));
    }
    return value.toString();
  }

  private List<Path> files(String pattern) throws IOException {
    List<Path> files = new ArrayList<>();
    try (var entries = Files.newDirectoryStream(store, pattern)) {
      entries.forEach(files::add);
    }
    return files;
  }

  private Path largestDataFile() throws IOException {
    Path largest = null;
    for (Path file : files("*.sst")) {
      if (largest == null || Files.size(file) > Files.size(largest)) {
        largest = file;
      }
    }
    return java.util.Objects.requireNonNull(largest);
  }

  /**
   * Whichever byte of a data file is damaged, the other data can be read and nothing wrong is
   * returned.
   */
  @Test
  void damagedDataIsNamedAndNeverReturnedAndTheRestIsServed() throws IOException {
    Path file = largestDataFile();
    byte[] whole = Files.readAllBytes(file);
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < 10; round++) {
      // Every second round damages the end of the file, with the index and other blocks behind the
      // data.
      int behindData = round % 2 == 0 ? 0 : whole.length - 4_000;
      int position = behindData + random.nextInt(whole.length - behindData);
      String message = "seed " + seed + " byte " + position;
      byte[] damaged = whole.clone();
      damaged[position] ^= (byte) (1 << random.nextInt(8));
      Files.write(file, damaged);
      try (OpenedStore opened = new OpenedStore(store)) {
        opened.put("zzz", "written now");
        assertEquals("written now", opened.get("zzz"), message);
        int refused = 0;
        for (int item = 0; item < ITEMS; item++) {
          refused += readOrNamed(opened, item, file, message) ? 0 : 1;
        }
        boolean isData = position < whole.length - 20_000;
        assertTrue(!isData || (refused > 0 && refused < ITEMS / 10), message + ": " + refused);
        assertEquals(refused > 0, scanMeetsDamage(opened, message), message);
        assertEquals(refused > 0, adjacentReadsMeetDamage(opened, message), message);
      }
    }
  }

  @Test
  void adjacentReadsNeverReturnTheValuesBelowADamagedFile() throws IOException {
    try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC)) {
      for (int item = 1; item < ITEMS; item++) {
        opened.put(key(item), value(item) + value(-item));
      }
      opened.store.flush();
    }
    Path newer = largestDataFile();
    byte[] damaged = Files.readAllBytes(newer);
    damaged[damaged.length / 2] ^= 1;
    for (int length : List.of(damaged.length, 100)) {
      Files.write(newer, Arrays.copyOf(damaged, length));
      try (OpenedStore opened = new OpenedStore(store)) {
        // The first key must be readable, or no iterator is used.
        opened.put(key(0), value(0));
        assertTrue(adjacentReadsMeetDamage(opened, length + " bytes"));
      }
    }
  }

  private static boolean adjacentReadsMeetDamage(OpenedStore opened, String message) {
    List<byte[]> keys = IntStream.range(0, ITEMS).mapToObj(item -> bytes(key(item))).toList();
    try {
      assertArrayEquals(
          IntStream.range(0, ITEMS).mapToObj(item -> bytes(value(item))).toArray(),
          opened.store.multiGet(ColumnFamily.ITEMS, keys).toArray(),
          message);
      return false;
    } catch (DamagedFileException _) {
      return true;
    }
  }

  /**
   * Returns false if the item is refused with the name of the file. Both ways of reading must
   * agree.
   */
  private static boolean readOrNamed(OpenedStore opened, int item, Path file, String message) {
    List<byte[]> keys = List.of(bytes("zzz"), bytes(key(item)));
    try {
      assertEquals(value(item), opened.get(key(item)), message);
      byte[] read = opened.store.multiGet(ColumnFamily.ITEMS, keys).getLast();
      assertEquals(value(item), new String(read, StandardCharsets.UTF_8), message);
      return true;
    } catch (DamagedFileException damage) {
      assertEquals(file.toString(), damage.file(), message + ": " + damage.getMessage());
      DamagedRange range = Objects.requireNonNull(damage.range());
      Bytes key = Bytes.wrap(bytes(key(item)));
      assertTrue(range.after().compareTo(key) <= 0, message + range);
      assertTrue(range.before().size() == 0 || range.before().compareTo(key) >= 0, message + range);
      assertThrows(
          DamagedFileException.class, () -> opened.store.multiGet(ColumnFamily.ITEMS, keys));
      return false;
    }
  }

  private static boolean scanMeetsDamage(OpenedStore opened, String message) {
    int item = 0;
    try (Cursor cursor =
        opened.store.cursor(ColumnFamily.ITEMS, bytes("a"), bytes("z"), Direction.FORWARD)) {
      for (; cursor.isValid(); cursor.next()) {
        assertEquals(value(item++), new String(cursor.value(), StandardCharsets.UTF_8), message);
      }
    } catch (DamagedFileException damage) {
      return true;
    }
    assertEquals(ITEMS, item, message);
    return false;
  }

  @Test
  void aShortenedOrMissingDataFileTakesOnlyWhatItHolds() throws IOException {
    Path file = largestDataFile();
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length / 2));
    checkOnlyNewItemsAreServed(file);
    Files.delete(file);
    checkOnlyNewItemsAreServed(file);
  }

  @ParameterizedTest
  @CsvSource({"SYNC, true", "LOGGED, true", "SYNC, false", "LOGGED, false"})
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aFailedFlushEndsWritesUntilTheNextOpen(Durability durability, boolean isDamaged)
      throws IOException {
    if (isDamaged) {
      Files.delete(largestDataFile());
    }
    List<Path> obstacles = new ArrayList<>();
    try (OpenedStore opened = new OpenedStore(store, durability)) {
      opened.put("zzz", "new");
      for (Path file : nextDataFiles()) {
        obstacles.add(Files.createDirectory(file));
      }
      checkWritesFail(opened, ".sst");
      assertEquals("new", opened.get("zzz"));
    }
    for (Path obstacle : obstacles) {
      Files.delete(obstacle);
    }
    try (OpenedStore opened = new OpenedStore(store, durability)) {
      if (durability == Durability.SYNC) {
        assertEquals("new", opened.get("zzz"));
      }
      opened.put("zzz", "later");
      opened.store.flush();
    }
  }

  /** Callers retry after a NoSpaceException, but free space does not revive this store. */
  @Test
  @EnabledOnOs(OS.LINUX)
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aDamagedStoreThatFillsItsDiskAsksForARestart() throws IOException {
    Files.delete(largestDataFile());
    try (OpenedStore opened = new OpenedStore(store)) {
      opened.put("zzz", "new");
      for (Path file : nextDataFiles()) {
        Files.createSymbolicLink(file, Path.of("/dev/full"));
      }
      checkWritesFail(opened, "restart");
    } finally {
      Directories.deleteTree(store);
    }
  }

  private List<Path> nextDataFiles() {
    return IntStream.range(0, 200)
        .mapToObj(number -> store.resolve("%06d.sst".formatted(number)))
        .filter(Files::notExists)
        .toList();
  }

  private void checkWritesFail(OpenedStore opened, String cause) {
    for (Executable refused :
        List.<Executable>of(
            opened.store::flush,
            () -> opened.put("zzz", "refused"),
            () -> opened.store.checkpoint(temporary.resolve("checkpoint")))) {
      String message = assertThrowsExactly(StorageException.class, refused).getMessage();
      assertTrue(message.contains(cause), message);
    }
  }

  private void checkOnlyNewItemsAreServed(Path file) {
    try (OpenedStore opened = new OpenedStore(store)) {
      opened.put("zzz", "new");
      assertEquals("new", opened.get("zzz"));
      DamagedFileException refusal =
          assertThrows(DamagedFileException.class, () -> opened.get(key(1)));
      assertEquals(file.toString(), refusal.file());
    }
  }

  /** RocksDB alone refuses all writes once it has tried to compact a damaged file. */
  @Test
  @Tag("slow")
  void writesGoOnWhenADamagedFileIsToBeCompacted() throws IOException {
    Path file = largestDataFile();
    byte[] damaged = Files.readAllBytes(file);
    damaged[damaged.length / 3] ^= 1;
    Files.write(file, damaged);
    try (OpenedStore opened = new OpenedStore(store, Durability.ASYNC)) {
      int round = 0;
      // The eighth new file makes RocksDB compact them all.
      for (; opened.store.statistics().damagedFiles() == 0 && round < 1000; round++) {
        overwrite(opened, round);
      }
      assertEquals(1, opened.store.statistics().damagedFiles());
      for (int more = 0; more < 30; more++) {
        overwrite(opened, round++);
      }
      assertEquals("round " + (round - 1), opened.get(key(0)));
      assertEquals(value(1), opened.get(key(1)));
      awaitFewFiles();
      assertEquals("round " + (round - 1), opened.get(key(0)));
    }
  }

  /** New files are merged with each other instead. */
  private void awaitFewFiles() throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (files("*.sst").size() > 20) {
      assertTrue(System.nanoTime() < deadline, () -> "files pile up in " + store);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  private static void overwrite(OpenedStore opened, int round) {
    opened.put(key(0), "round " + round);
    opened.put(key(ITEMS - 1), "round " + round);
    opened.store.flush();
  }

  @Test
  void aDamagedManifestStopsTheStart() throws IOException {
    Path manifest = files("MANIFEST-*").getFirst();
    byte[] whole = Files.readAllBytes(manifest);
    // The last bytes belong to the record that names the newest file. If it were treated as torn,
    // that file would be deleted, and acknowledged writes with it.
    for (int position :
        List.of(
            0, 5, 10, whole.length / 3, whole.length / 2, whole.length - 20, whole.length - 1)) {
      byte[] damaged = whole.clone();
      damaged[position] ^= 4;
      Files.write(manifest, damaged);
      DamagedFileException refusal =
          assertThrows(DamagedFileException.class, () -> new OpenedStore(store).close());
      assertEquals(manifest.toString(), refusal.file());
      assertTrue(refusal.position() >= 0 && refusal.position() <= position);
    }
    Files.delete(manifest);
    assertEquals(
        manifest.toString(),
        assertThrows(DamagedFileException.class, () -> new OpenedStore(store).close()).file());
  }

  @Test
  void aDamagedOrMissingCurrentStopsTheStart() throws IOException {
    Path current = store.resolve("CURRENT");
    byte[] whole = Files.readAllBytes(current);
    for (byte[] damaged : List.of(new byte[0], new byte[16], bytes("MANIFEST-00009x\n"))) {
      Files.write(current, damaged);
      assertEquals(
          current.toString(),
          assertThrows(DamagedFileException.class, () -> new OpenedStore(store).close()).file());
    }
    Files.delete(current);
    assertEquals(
        current.toString(),
        assertThrows(DamagedFileException.class, () -> new OpenedStore(store).close()).file());
    Files.write(current, whole);
    new OpenedStore(store).close();
  }
}
