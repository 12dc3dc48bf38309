package dev.partita.storage.heap;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyRangeSize;
import dev.partita.storage.Snapshot;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WritableStore;
import dev.partita.storage.WriteSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HeapVolumeTest {
  private static final long SEED = Long.getLong("partita.seed", 1);
  private static final ColumnFamily ITEMS = ColumnFamily.ITEMS;

  /** The budget of a server with the least memory. */
  private static final int BYTES_MAX = 24 << 20;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final HeapBudget budget = new HeapBudget(BYTES_MAX, Clock.SYSTEM);

  private record Modelled(HeapVolume volume, NavigableMap<byte[], byte[]> model) {}

  private HeapVolume open(Image origin) {
    return HeapVolume.open(budget, origin, random.split()::nextLong);
  }

  @Test
  void copiesAndSnapshotsBehaveLikeIndependentSortedMaps() {
    List<Modelled> all = new ArrayList<>();
    all.add(new Modelled(open(Image.EMPTY), new TreeMap<>(Arrays::compareUnsigned)));
    for (int step = 0; step < 3_000; step++) {
      Modelled one = all.get(random.nextInt(all.size()));
      if (random.nextInt(200) == 0) {
        all.add(new Modelled(open(one.volume.image()), new TreeMap<>(one.model)));
      }
      WritableStore store = one.volume.store(1);
      NavigableMap<byte[], byte[]> before = new TreeMap<>(one.model);
      try (Snapshot snapshot = store.snapshot()) {
        store.write(changes(one.model), changes(one.model));
        compare(before, snapshot);
      }
      Modelled other = all.get(random.nextInt(all.size()));
      compare(other.model, other.volume.store(1));
      byte[] start = key();
      NavigableMap<byte[], byte[]> tail = one.model.tailMap(start, true);
      long bytes = tail.entrySet().stream().mapToLong(HeapVolumeTest::size).sum();
      assertEquals(
          new KeyRangeSize(bytes, tail.size()), store.approximateSize(ITEMS, start, new byte[0]));
    }
    all.forEach(one -> one.volume.close());
    assertEquals(0, budget.usedBytes());
  }

  private static long size(Map.Entry<byte[], byte[]> entry) {
    return (long) entry.getKey().length + entry.getValue().length;
  }

  /** Few distinct keys, with prefixes of each other and bytes on both sides of the sign. */
  private byte[] key() {
    byte[] key = new byte[random.nextInt(1, 5)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (85 * random.nextInt(4));
    }
    return key;
  }

  private WriteSet changes(NavigableMap<byte[], byte[]> model) {
    WriteSet writes = new WriteSet();
    for (int i = random.nextInt(8); i > 0; i--) {
      byte[] key = key();
      byte[] other = key();
      int kind = random.nextInt(100);
      if (kind < 75) {
        writes.put(ITEMS, key, other);
        model.put(key, other);
      } else if (kind < 90) {
        writes.delete(ITEMS, key);
        model.remove(key);
      } else if (kind < 99) {
        writes.put(ColumnFamily.CHANGES, key, other);
      } else if (Arrays.compareUnsigned(key, other) < 0) {
        writes.deleteRange(ITEMS, key, other);
        model.subMap(key, other).clear();
      }
    }
    return writes;
  }

  private void compare(NavigableMap<byte[], byte[]> model, StoreReader reader) {
    String seed = "seed " + SEED;
    byte[] start = key();
    byte[] end = key();
    assertArrayEquals(model.get(start), reader.get(ITEMS, start), seed);
    assertArrayEquals(model.get(end), reader.multiGet(ITEMS, List.of(start, end)).get(1), seed);
    boolean isBounded = Arrays.compareUnsigned(start, end) < 0;
    NavigableMap<byte[], byte[]> range =
        new TreeMap<>(
            isBounded ? model.subMap(start, true, end, false) : model.tailMap(start, true));
    Direction direction = random.nextBoolean() ? Direction.FORWARD : Direction.BACKWARD;
    range = direction == Direction.FORWARD ? range : range.descendingMap();
    try (Cursor cursor = reader.cursor(ITEMS, start, isBounded ? end : new byte[0], direction)) {
      if (random.nextBoolean()) {
        byte[] target = key();
        cursor.seek(target);
        range = range.tailMap(target, true);
      }
      for (Map.Entry<byte[], byte[]> expected : range.entrySet()) {
        assertArrayEquals(expected.getKey(), cursor.key(), seed);
        assertArrayEquals(expected.getValue(), cursor.value(), seed);
        Arrays.fill(cursor.key(), (byte) 1);
        Arrays.fill(cursor.value(), (byte) 1);
        cursor.next();
      }
      assertFalse(cursor.isValid(), seed);
    }
  }

  private static void put(WritableStore store, int key, byte[] value) {
    WriteSet writes = new WriteSet();
    writes.put(ITEMS, number(key), value);
    store.write(writes, new WriteSet());
  }

  private static byte[] number(int value) {
    return ByteBuffer.allocate(4).putInt(value).array();
  }

  @Test
  void anImageShowsAllStoresAtOneMoment() {
    try (HeapVolume volume = open(Image.EMPTY)) {
      put(volume.store(0), 0, number(0));
      put(volume.store(1), 0, number(0));
      CompletableFuture<Void> writer =
          CompletableFuture.runAsync(() -> {
            for (int version = 1; version <= 100_000; version++) {
              put(volume.store(0), 0, number(version));
              put(volume.store(1), 0, number(version));
            }
          });
      do {
        try (HeapVolume copy = open(volume.image())) {
          int lead = version(copy.store(0)) - version(copy.store(1));
          assertTrue(lead == 0 || lead == 1, "the first store leads by " + lead);
        }
      } while (!writer.isDone());
      writer.join();
    }
  }

  private static int version(StoreReader store) {
    return ByteBuffer.wrap(store.get(ITEMS, number(0))).getInt();
  }

  @Test
  void sharedDataCountsOnceAndUntilItsLastHolderCloses() {
    HeapVolume source = open(Image.EMPTY);
    for (int key = 0; key < 1_000; key++) {
      put(source.store(1), key, new byte[1_000]);
    }
    long bytes = budget.usedBytes();
    assertEquals(1_000 * (1_004 + Tree.NODE_BYTES + Tree.ENTRY_BYTES), bytes);
    HeapVolume copy = open(source.image());
    assertEquals(bytes, budget.usedBytes());
    source.close();
    WritableStore store = copy.store(1);
    Snapshot forgotten = store.snapshot();
    WriteSet all = new WriteSet();
    all.deleteRange(ITEMS, number(0), number(1_000));
    store.write(all, new WriteSet());
    assertEquals(bytes, budget.usedBytes());
    copy.close();
    assertEquals(0, budget.usedBytes());
    assertThrows(StoreClosedException.class, () -> store.get(ITEMS, number(0)));
    assertThrows(StoreClosedException.class, () -> forgotten.get(ITEMS, number(0)));
    assertThrows(StoreClosedException.class, () -> put(store, 0, new byte[0]));
  }

  @Test
  void writesAreRefusedAtTheLimitButOverwritesNeverReachIt() {
    byte[] value = new byte[10_000];
    HeapVolume volume = open(Image.EMPTY);
    for (int i = 0; i < 5 * BYTES_MAX / value.length; i++) {
      assertTrue(budget.space().admit(value.length));
      put(volume.store(1), 0, value);
    }
    for (int key = 0; budget.space().admit(value.length); key++) {
      assertTrue(key < 2 * BYTES_MAX / value.length);
      put(volume.store(1), key, value);
    }
    assertEquals(BYTES_MAX, (double) budget.usedBytes(), BYTES_MAX / 16.0);
    assertTrue(budget.space().admitUrgent(value.length));
    volume.close();
    assertTrue(budget.space().admit(value.length));
  }
}
