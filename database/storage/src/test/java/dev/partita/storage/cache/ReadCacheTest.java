package dev.partita.storage.cache;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.ItemKeyFormat;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadCacheTest {
  private static final byte[] KEY = key(1, 0);
  private static final ByteBuffer RESULT = ByteBuffer.wrap(new byte[] {7});

  private final ReadCache shared = new ReadCache(1 << 20);
  private final StoreCache cache = shared.forStore();

  @AfterEach
  void close() {
    shared.close();
  }

  private static byte[] key(int partition, int sort) {
    return ItemKeyFormat.encode(1, new byte[] {(byte) partition}, new byte[] {(byte) sort});
  }

  private void fill(long version) {
    cache.put(KEY, version, RESULT.duplicate());
  }

  private void beginWrite(ColumnFamily family, byte[] key) {
    WriteSet changes = new WriteSet();
    changes.delete(family, key);
    cache.beginWrite(changes, new WriteSet());
  }

  @ParameterizedTest
  @CsvSource({"ITEMS, true", "ITEMS, false", "LOCAL_INDEX_ROWS, true"})
  void aReadThatOverlapsAWriteIsNeverServed(ColumnFamily family, boolean hasEarlierResult) {
    if (hasEarlierResult) {
      fill(cache.version());
      assertEquals(RESULT, cache.get(KEY));
    }
    beginWrite(family, key(1, 9));
    assertNull(cache.get(KEY));
    long during = cache.version();
    fill(during);
    assertNull(cache.get(KEY));
    cache.endWrite();
    fill(during);
    assertNull(cache.get(KEY));
    fill(cache.version());
    assertEquals(RESULT, cache.get(KEY));
  }

  @Test
  void aResultSurvivesOtherWritesButNotItsStore() {
    fill(cache.version());
    assertEquals(RESULT, cache.get(KEY));
    beginWrite(ColumnFamily.ITEMS, key(2, 0));
    cache.endWrite();
    WriteSet trim = new WriteSet();
    trim.deleteRange(ColumnFamily.CHANGES, KEY, key(1, 9));
    cache.beginWrite(trim, new WriteSet());
    cache.endWrite();
    StoreCache other = shared.forStore();
    other.put(key(2, 0), other.version(), RESULT.duplicate());
    assertNull(other.get(KEY));
    assertEquals(RESULT, cache.get(KEY));
    cache.close();
    assertNull(cache.get(KEY));
  }

  @Test
  void aClosedCacheAndOneWithoutMemoryHoldNothing() {
    fill(0);
    shared.close();
    fill(0);
    assertNull(cache.get(KEY));
    try (Ring ring = new Ring(1_000)) {
      ring.put(1, 0, KEY);
      assertNull(ring.get(1, 0));
      assertEquals(0, ring.usedBytes());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 300000, 500", "2, 1000000, 40000", "3, 1000000, 262000"})
  void aRingReturnsTheLatestRecordOrNone(long seed, long bytesMax, int recordBytesMax) {
    SplittableRandom random = new SplittableRandom(seed);
    long[] hashes = random.longs(4 * bytesMax / recordBytesMax).toArray();
    Map<Long, byte[]> latest = new HashMap<>();
    int hits = 0;
    try (Ring ring = new Ring(bytesMax)) {
      for (int step = 0; step < 20 * hashes.length; step++) {
        long written = hashes[random.nextInt(hashes.length)];
        byte[] content = new byte[random.nextInt(recordBytesMax)];
        random.nextBytes(content);
        ring.put(written, 0, content);
        latest.put(written, content);
        assertArrayEquals(content, ring.get(written, 0));
        long read = hashes[random.nextInt(hashes.length)];
        byte[] found = ring.get(read, 0);
        if (found != null) {
          hits++;
          assertArrayEquals(latest.get(read), found);
        }
      }
      assertTrue(ring.usedBytes() <= bytesMax);
    }
    assertTrue(hits > hashes.length, hits + " hits");
  }
}
