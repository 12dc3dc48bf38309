package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.Item;
import dev.partita.model.expression.Projection;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Direction;
import dev.partita.storage.Durability;
import dev.partita.storage.Snapshot;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.Envelope;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CachedPageTest {
  private static final PageRequest WHOLE =
      request(KeyRange.of(key(0, 0), key(0, 9)), Direction.FORWARD, 100, 1 << 20);

  private final SharedMemory memory = new SharedMemory(8 << 20, 8 << 20);
  private RocksDbStore store;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = RocksDbStore.open(directory, Durability.NONE, memory, Clock.SYSTEM);
  }

  @AfterEach
  void close() {
    store.close();
    memory.close();
  }

  private static byte[] key(int partition, int sort) {
    return ItemKeyFormat.encode(1, new byte[] {(byte) partition}, new byte[] {(byte) sort});
  }

  private static PageRequest request(KeyRange range, Direction direction, int items, long bytes) {
    return new PageRequest(
        null,
        range,
        direction,
        PageRequest.ITEMS,
        /* fetchesItems= */ false,
        null,
        Projection.all(),
        List.of("v"),
        new PageRequest.Bounds(items, bytes, bytes, bytes),
        /* consistent= */ true,
        PageRequest.Charge.FREE);
  }

  private static PagePart read(StoreReader reader, PageRequest request) {
    return new PageWalk(request, new ItemReader(reader), null).read(() -> {});
  }

  private List<StoredItem> cached(PageRequest request) {
    return CachedPage.of(store.cache(), request).load();
  }

  private void write(Consumer<WriteSet> changes) {
    WriteSet writeSet = new WriteSet();
    changes.accept(writeSet);
    store.write(writeSet, new WriteSet());
  }

  private Item put(byte[] key, String value) {
    Item item = Item.of(Map.of("v", new StringValue(value)));
    byte[] sealed = Envelope.seal(key, Envelope.Kind.ITEM, item.size(), 1, 1, item.encoded());
    write(changes -> changes.put(ColumnFamily.ITEMS, key, sealed));
    return item;
  }

  @Test
  void pagesEqualThoseOfASnapshot() {
    SplittableRandom random = new SplittableRandom(1);
    int hits = 0;
    for (int step = 0; step < 20_000; step++) {
      int partition = random.nextInt(3);
      byte[] key = key(partition, random.nextInt(9));
      switch (random.nextInt(100)) {
        case 0 -> write(changes -> changes.deleteRange(ColumnFamily.ITEMS, key, key(partition, 9)));
        case 1, 2 -> write(changes -> changes.delete(ColumnFamily.ITEMS, key));
        case 3, 4, 5, 6, 7, 8, 9 -> put(key, step + "x".repeat(random.nextInt(2_000)));
        default -> {}
      }
      PageRequest request =
          request(
              KeyRange.of(key(partition, random.nextInt(2)), key(partition, random.nextInt(8, 10))),
              random.nextBoolean() ? Direction.FORWARD : Direction.BACKWARD,
              random.nextBoolean() ? 2 : 100,
              random.nextInt(10_000));
      hits += cached(request) == null ? 0 : 1;
      try (Snapshot uncached = store.snapshot()) {
        assertEquals(read(uncached, request), read(store, request), "step " + step);
      }
    }
    assertTrue(hits > 1_000, hits + " hits");
    assertEquals(2L * hits, store.cache().hits(), "one for the lookup and one for the read");
  }

  @Test
  void aWriterReadsItsWritesWhileAnotherThreadFillsTheCache() {
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<Void> filling =
        CompletableFuture.runAsync(() -> {
          while (!isDone.get()) {
            read(store, WHOLE);
          }
        });
    try {
      for (int step = 0; step < 5_000; step++) {
        assertEquals(List.of(put(key(0, 1), "v" + step)), read(store, WHOLE).items());
      }
    } finally {
      isDone.set(true);
      filling.join();
    }
  }

  @Test
  void aPageSeesOneMoment() {
    assertFalse(findsTornPage(() -> read(store, WHOLE).items(), /* rounds= */ 500));
  }

  @Test
  void aPageFromTwoCursorsIsFound() {
    PageRequest first = request(KeyRange.of(key(0, 0), key(0, 4)), Direction.FORWARD, 9, 1 << 20);
    PageRequest rest = request(KeyRange.of(key(0, 4), key(0, 9)), Direction.FORWARD, 9, 1 << 20);
    Supplier<List<Item>> page =
        () -> Stream.of(first, rest).flatMap(part -> read(store, part).items().stream()).toList();
    assertTrue(findsTornPage(page, /* rounds= */ 200_000));
  }

  /** Each step writes the keys in their order, so a later key is never ahead of an earlier one. */
  private boolean findsTornPage(Supplier<List<Item>> page, int rounds) {
    AtomicInteger steps = new AtomicInteger();
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              while (!isDone.get()) {
                String value = "%09d".formatted(steps.incrementAndGet());
                IntStream.range(0, 9).forEach(sort -> put(key(0, sort), value));
              }
            },
            Thread.ofPlatform()::start);
    try {
      for (int reads = 0; reads < rounds || steps.get() < rounds; reads++) {
        List<String> values = page.get().stream().map(item -> item.get("v").toString()).toList();
        if (!values.equals(values.stream().sorted().toList().reversed()) || writer.isDone()) {
          return true;
        }
      }
      return false;
    } finally {
      isDone.set(true);
      writer.join();
    }
  }

  @Test
  void aPageThatChangesBetweenItsReadsIsNotCached() {
    for (int step = 0; step < 3; step++) {
      put(key(0, 1), "v" + step);
      read(store, WHOLE);
      assertNull(cached(WHOLE));
    }
  }

  @Test
  void aHitNeedsTheLeadershipAndAnOpenStore() {
    read(store, WHOLE);
    read(store, WHOLE);
    assertNotNull(cached(WHOLE));
    PageWalk walk = new PageWalk(WHOLE, new ItemReader(store), null);
    assertThrows(
        NotLeadingException.class,
        () ->
            walk.read(() -> {
              throw new NotLeadingException();
            }));
    store.close();
    assertThrows(StoreClosedException.class, () -> read(store, WHOLE));
  }

  @Test
  void largePagesAndScansAreNotCached() {
    put(key(0, 1), "x".repeat(CachedPage.BYTES_MAX));
    read(store, WHOLE);
    assertEquals(1, read(store, WHOLE).count());
    assertNull(cached(WHOLE));
    KeyRange rest = KeyRange.of(key(0, 0), ItemKeyFormat.tableEnd(1));
    assertNull(CachedPage.of(store.cache(), request(rest, Direction.FORWARD, 1, 1)));
  }
}
