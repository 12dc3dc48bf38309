package dev.partita.storage.rocksdb;

import static dev.partita.storage.ColumnFamily.ITEMS;
import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.Durability;
import dev.partita.storage.Snapshot;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WriteSet;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueHeadsTest {
  private static final byte[] START = key(0);

  @TempDir private Path directory;

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static int number(byte[] key) {
    return ByteBuffer.wrap(key).getInt();
  }

  private static int first(StoreReader reader) {
    try (Cursor cursor = reader.cursor(ITEMS, START, bytes("z"), Direction.FORWARD)) {
      return number(cursor.key());
    }
  }

  /** Deletes {@code count} keys at the head, and adds as many at the tail. */
  private static int churn(RocksDbStore store, int head, int count) {
    WriteSet writeSet = new WriteSet();
    for (int offset = 1; offset <= count; offset++) {
      writeSet.put(ITEMS, key(head + offset), new byte[1]);
      writeSet.delete(ITEMS, key(head + offset - 1));
    }
    store.write(writeSet, new WriteSet());
    return head + count;
  }

  @Test
  void readsOfAChurningQueueBeginNearItsHead() throws InterruptedException {
    try (OpenedStore opened = new OpenedStore(directory, Durability.NONE)) {
      RocksDbStore store = opened.store;
      int head = churn(store, 0, 10_000);
      while (skipped(store) == 0) {
        head = churn(store, head, 100);
        assertEquals(head, first(store));
        Thread.sleep(20);
      }
      try (Snapshot old = store.snapshot()) {
        int oldHead = head;
        for (int round = 0; round < 20; round++) {
          head = churn(store, head, 2_000);
          assertEquals(head, first(store));
          assertEquals(head, first(store));
          assertTrue(head - skipped(store) <= 2_000, "reads cross old tombstones");
        }
        assertEquals(oldHead, first(old));
      }
      churn(store, 4, 1);
      assertEquals(5, first(store));
    }
  }

  private static int skipped(RocksDbStore store) {
    return number(store.heads.skip(ITEMS, START, store.heads.view()));
  }

  @Test
  void aReaderDuringAWriteUsesTheEarlierSpan() {
    QueueHeads heads = new QueueHeads();
    heads.watch(ITEMS, START);
    heads.sawEmpty(ITEMS, START, key(10), heads.view());
    heads.beginWrite(new WriteSet(), new WriteSet());
    heads.sawEmpty(ITEMS, key(10), key(20), heads.view());
    assertArrayEquals(key(10), heads.skip(ITEMS, START, heads.view()));
    heads.endWrite();
    assertArrayEquals(key(20), heads.skip(ITEMS, START, heads.view()));
  }

  @Test
  void noInterleavingSkipsALiveKey() {
    long seed = Long.getLong("partita.seed", 1);
    for (int keys : new int[] {8, 40, 6 * QueueHeads.HEADS_MAX}) {
      Interleaving run = new Interleaving(new Random(seed), keys);
      for (int step = 0; step < 300_000; step++) {
        run.step("seed " + seed + ", " + keys + " keys, step " + step);
      }
      assertTrue(run.skips > 100, "too few reads skipped anything: " + run.skips);
    }
  }

  /** One writer and several readers, whose steps are those of the store, in random order. */
  private static final class Interleaving {
    private final QueueHeads heads = new QueueHeads();
    private final Random random;
    private final int keys;
    private final List<Reader> readers = new ArrayList<>();
    private BitSet live = new BitSet();
    private BitSet written = live;
    private int writerStep;
    private int skips;

    private static final class Reader {
      int step;
      long view;
      BitSet state = new BitSet();
      int from;
    }

    Interleaving(Random random, int keys) {
      this.random = random;
      this.keys = keys;
      readers.addAll(Arrays.asList(new Reader(), new Reader(), new Reader()));
    }

    void step(String message) {
      int choice = random.nextInt(100);
      if (choice == 0) {
        heads.watch(ITEMS, key(random.nextInt(keys)));
      } else if (choice < 40) {
        write();
      } else {
        // The last reader is slow.
        read(readers.get(choice < 96 ? choice % 2 : 2), message);
      }
    }

    private void write() {
      switch (writerStep++ % 3) {
        case 0 -> {
          written = (BitSet) live.clone();
          WriteSet writeSet = new WriteSet();
          int key = random.nextInt(keys);
          if (random.nextInt(3) == 0) {
            written.set(key);
            writeSet.put(ITEMS, key(key), new byte[0]);
          } else {
            written.clear(key, key + 3);
            writeSet.deleteRange(ITEMS, key(key), key(key + 3));
          }
          heads.beginWrite(writeSet, new WriteSet());
        }
        case 1 -> live = written;
        default -> heads.endWrite();
      }
    }

    private void read(Reader reader, String message) {
      switch (reader.step++ % 4) {
        case 0 -> reader.view = heads.view();
        case 1 -> reader.state = live;
        case 2 -> {
          int start = random.nextInt(keys);
          reader.from = number(heads.skip(ITEMS, key(start), reader.view));
          assertEquals(
              reader.state.nextSetBit(start), reader.state.nextSetBit(reader.from), message);
          skips += reader.from > start ? 1 : 0;
        }
        default -> {
          int found = reader.state.nextSetBit(reader.from);
          heads.sawEmpty(ITEMS, key(reader.from), key(found < 0 ? keys : found), reader.view);
        }
      }
    }
  }
}
