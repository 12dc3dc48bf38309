package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import dev.partita.storage.rocksdb.DeletedRanges.DeletedRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class DeletedRangesTest {
  private static final int VALUES = 200;
  private static final int VALUE_BYTES = 50_000;
  private static final long WAIT_MILLIS_MAX = 60_000;

  @TempDir Path directory;

  /** Deletes values from the middle of a data file. */
  private static void writeAndDelete(OpenedStore opened) {
    Random random = new Random(1);
    WriteSet writeSet = new WriteSet();
    for (int number = 0; number < VALUES; number++) {
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      writeSet.put(ColumnFamily.ITEMS, bytes("deleted" + number), value);
    }
    opened.store.write(writeSet, new WriteSet());
    opened.put("a", "before");
    opened.put("z", "behind");
    opened.store.flush();
    WriteSet deletion = new WriteSet();
    deletion.deleteRange(ColumnFamily.ITEMS, bytes("deleted"), bytes("deletee"));
    opened.store.write(deletion, new WriteSet());
  }

  private long fileBytes() throws IOException {
    return fileBytes(directory);
  }

  static long fileBytes(Path directory) throws IOException {
    long bytes = 0;
    try (var files = Files.newDirectoryStream(directory, "*.sst")) {
      for (Path file : files) {
        bytes += file.toFile().length();
      }
    }
    return bytes;
  }

  @Test
  void theSpaceOfDeletedKeysIsGivenBack() throws Exception {
    try (OpenedStore opened = new OpenedStore(directory)) {
      writeAndDelete(opened);
      assertTrue(fileBytes() > VALUES * VALUE_BYTES);
      opened.store.reclaim(ColumnFamily.ITEMS, bytes("deleted"), bytes("deletee"));
      for (long waited = 0; fileBytes() > VALUE_BYTES; waited += 10) {
        assertTrue(waited < WAIT_MILLIS_MAX, "still there");
        Thread.sleep(10);
      }
      assertEquals("before", opened.get("a"));
      assertEquals("behind", opened.get("z"));
    }
  }

  @Test
  void keysDoNotReappearWhenTheirTombstoneHasLeftLevelZero() throws Exception {
    RocksDbLibrary.load();
    try (Options options = new Options().setCreateIfMissing(true).setDisableAutoCompactions(true);
        RocksDB database = RocksDB.open(options, directory.toString())) {
      byte[] value = new byte[VALUES * VALUE_BYTES];
      new Random(1).nextBytes(value);
      for (String key : List.of("a", "d", "z")) {
        database.put(bytes(key), key.equals("d") ? value : bytes(key));
      }
      flushToLevel(database, 6);
      database.deleteRange(bytes("d"), bytes("e"));
      flushToLevel(database, 5);
      database.deleteRange(bytes("e"), bytes("f"));

      ColumnFamilyHandle[] families = new ColumnFamilyHandle[ColumnFamily.values().length];
      Arrays.fill(families, database.getDefaultColumnFamily());
      try (DeletedRanges ranges =
          new DeletedRanges(directory, database, families, new Leases("test"), null)) {
        ranges.add(ColumnFamily.ITEMS, bytes("d"), bytes("f"));
        ranges.thread().schedule(() -> {}, DeletedRanges.PAUSE_MILLIS, MILLISECONDS).get();
        ranges.cancel();
        assertTrue(ranges.thread().awaitTermination(WAIT_MILLIS_MAX, MILLISECONDS));
      }

      assertTrue(database.get(bytes("d")) == null, "the deleted key is back");
      assertEquals("z", new String(database.get(bytes("z")), UTF_8));
    }
    assertTrue(fileBytes() < VALUE_BYTES, "the space was not reclaimed");
  }

  @Test
  void aFailedStepIsReported() throws Exception {
    RocksDbLibrary.load();
    try (DeletedRanges ranges =
        new DeletedRanges(directory, null, null, new Leases("test"), null)) {
      CompletableFuture<Throwable> reported = new CompletableFuture<>();
      IllegalStateException failure = new IllegalStateException("a defect");
      ranges
          .thread()
          .execute(() -> {
            Thread.currentThread()
                .setUncaughtExceptionHandler((_, thrown) -> reported.complete(thrown));
            throw failure;
          });
      assertEquals(failure, reported.get(WAIT_MILLIS_MAX, MILLISECONDS));
      ranges.cancel();
    }
  }

  private static void flushToLevel(RocksDB database, int level) throws RocksDBException {
    try (FlushOptions flush = new FlushOptions();
        CompactionOptions compaction = new CompactionOptions()) {
      database.flush(flush);
      String file = database.getColumnFamilyMetaData().levels().get(0).files().get(0).fileName();
      database.compactFiles(compaction, List.of(file), level, 0, null);
    }
  }

  /** The partitions of a table are deleted one after another, in any order. */
  @Test
  void neighboursAreReclaimedTogether() {
    List<DeletedRange> ranges =
        Stream.of("mp", "df", "em", "xz", "xy")
            .map(keys ->
                new DeletedRange(
                    ColumnFamily.ITEMS, bytes(keys.substring(0, 1)), bytes(keys.substring(1))))
            .toList();
    assertEquals(
        List.of("dp", "xz"),
        DeletedRanges.joined(ranges).stream()
            .map(range -> new String(range.start(), UTF_8) + new String(range.end(), UTF_8))
            .toList());
  }

  @Test
  void aStoreThatIsClosedWhileItGivesSpaceBackLosesNothing() throws Exception {
    try (OpenedStore opened = new OpenedStore(directory)) {
      writeAndDelete(opened);
      for (int again = 0; again < 20; again++) {
        opened.store.reclaim(ColumnFamily.ITEMS, bytes("deleted"), bytes("deletee"));
      }
      Thread.sleep(DeletedRanges.PAUSE_MILLIS);
    }
    try (OpenedStore opened = new OpenedStore(directory)) {
      assertEquals("before", opened.get("a"));
      assertEquals("absent", opened.get("deleted1"));
      assertEquals("behind", opened.get("z"));
    }
  }

  @Test
  void spaceIsReclaimedAfterARestart() throws Exception {
    try (OpenedStore opened = new OpenedStore(directory)) {
      writeAndDelete(opened);
    }
    assertTrue(fileBytes() > VALUES * VALUE_BYTES);
    try (OpenedStore opened = new OpenedStore(directory)) {
      for (long waited = 0; fileBytes() > VALUE_BYTES; waited += 10) {
        assertTrue(waited < WAIT_MILLIS_MAX, "the space was not reclaimed");
        Thread.sleep(10);
      }
      assertEquals("before", opened.get("a"));
      assertEquals("behind", opened.get("z"));
    }
  }
}
