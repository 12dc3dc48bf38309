package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class MultiGetTest {
  private static final int KEYS = 2_000;

  private RocksDB database;
  private ReadOptions options;

  @BeforeEach
  void fill(@TempDir Path directory) throws RocksDBException {
    database = RocksDB.open(directory.toString());
    options = new ReadOptions();
    for (byte[] key : keys(0, KEYS)) {
      database.put(key, key);
    }
  }

  @AfterEach
  void close() {
    database.setPerfLevel(PerfLevel.DISABLE);
    options.close();
    database.close();
  }

  private static byte[] key(int number) {
    return bytes("%05d".formatted(number));
  }

  private static List<byte[]> keys(int from, int count) {
    return IntStream.range(from, from + count).mapToObj(MultiGetTest::key).toList();
  }

  private Object[] read(List<byte[]> keys) throws RocksDBException {
    return new MultiGet(database, database.getDefaultColumnFamily(), options).read(keys).toArray();
  }

  private PerfContext countFromNow() {
    database.setPerfLevel(PerfLevel.ENABLE_COUNT);
    PerfContext counts = database.getPerfContext();
    counts.reset();
    return counts;
  }

  @Test
  void anyKeysGiveTheResultsOfPointReadsAlsoInASnapshot() throws RocksDBException {
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < 400; round++) {
      int at = random.nextInt(KEYS);
      options.setSnapshot(random.nextBoolean() ? database.getSnapshot() : null);
      change(at + random.nextInt(30), random);
      List<byte[]> keys = new ArrayList<>(keys(at, random.nextInt(70)));
      keys.removeIf(_ -> random.nextInt(60) == 0);
      keys.addAll(random.nextInt(keys.size() + 1), keys(at + 5, random.nextInt(20)));
      List<byte[]> expected = new ArrayList<>();
      for (byte[] key : keys) {
        expected.add(database.get(options, key));
      }
      assertArrayEquals(expected.toArray(), read(keys), "seed " + seed + ", round " + round);
      database.releaseSnapshot(options.snapshot());
    }
  }

  private void change(int at, Random random) throws RocksDBException {
    switch (random.nextInt(20)) {
      case 0, 1, 2 -> database.delete(key(at));
      case 3 -> database.deleteRange(key(at), key(at + 1 + random.nextInt(30)));
      case 4 -> {
        try (FlushOptions flush = new FlushOptions()) {
          database.flush(flush);
        }
      }
      default -> {
        for (int versions = random.nextInt(30); versions >= 0; versions--) {
          database.put(key(at), key(random.nextInt(KEYS)));
        }
      }
    }
  }

  @Test
  void adjacentKeysNeedOnePointReadAndAbsentKeysNoSeek() throws RocksDBException {
    PerfContext counts = countFromNow();
    assertArrayEquals(keys(10, 64).toArray(), read(keys(10, 64)));
    assertEquals(1, counts.getFromMemtableCount());

    counts.reset();
    assertArrayEquals(new Object[64], read(keys(KEYS, 64)));
    assertEquals(0, counts.getSeekOnMemtableCount());
  }

  @Test
  void tombstonesBetweenKeysAreNotScanned() throws RocksDBException {
    for (byte[] key : keys(20, KEYS - 40)) {
      database.delete(key);
    }
    List<byte[]> keys = new ArrayList<>(keys(0, 20));
    keys.addAll(keys(KEYS - 20, 20));
    PerfContext counts = countFromNow();
    assertArrayEquals(keys.toArray(), read(keys));
    assertTrue(counts.getInternalDeleteSkippedCount() < 40);
  }
}
