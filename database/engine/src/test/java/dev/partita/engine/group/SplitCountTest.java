package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionSplit;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ProjectionType;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.Envelope;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SplitCountTest {
  private static final int KEYS = 300;
  private static final LocalIndex LOCAL =
      new LocalIndex(
          new IndexDefinition(
              "local",
              1,
              new KeySchema(
                  MemoryNode.KEY.partitionKey(),
                  new KeyAttribute("v", KeyType.RANGE, AttributeType.S)),
              new ProjectedAttributes(ProjectionType.ALL, List.of())));

  private final Random random = new Random(1);
  private final MemoryNode node = new MemoryNode(1);
  private final MemoryStore store = node.stores.getFirst();
  private final TableDescriptor table =
      node.create("abc", 1, DerivedData.NONE.withIndexes(List.of(LOCAL)));
  private final ReplicationGroup group = node.group(table.partitions().getFirst());
  private final TableDescriptor divided = divided(table);
  private final Queue<Runnable> counts = new ArrayDeque<>();
  private final List<MemoryStore> snapshots = new ArrayList<>();

  private static TableDescriptor divided(TableDescriptor table) {
    PartitionMap map = table.partitionMap();
    PartitionId parent = map.partitions().getFirst().partition();
    PartitionSplit split =
        new PartitionSplit(parent, Bytes.wrap(map.middle(0)), new PartitionId(100));
    return table.withPartitionMap(map.withSplit(split).divided(0));
  }

  @BeforeEach
  void fill() {
    group.countWith(counts::add);
    store.snapshots = snapshots::add;
    write();
  }

  /** Inserts, replaces and deletes items, which together need several cursors. */
  private void write() {
    for (int write = 0; write < KEYS; write++) {
      Item item =
          Item.of(
              Map.of(
                  "p", new StringValue("k" + random.nextInt(KEYS)),
                  "c", new NumberValue(DecimalNumber.of(1)),
                  "v", new StringValue("v" + random.nextInt(1_000)),
                  "padding", new StringValue("x".repeat(random.nextInt(150_000)))));
      Outcome outcome =
          random.nextInt(4) == 0 ? node.deleteItem(table, item) : node.putItem(table, item);
      assertInstanceOf(Outcome.Applied.class, outcome);
    }
  }

  private Outcome split() {
    List<Outcome> outcomes = new ArrayList<>();
    long read = store.rowsScanned(ColumnFamily.ITEMS, ColumnFamily.LOCAL_INDEX_ROWS);
    group.submit(
        new GroupCommand.SplitPartition(
            divided.retiredDescriptor(divided.partitionMap().retired().getFirst()),
            divided.partitionDescriptor(0),
            divided.partitionDescriptor(1),
            /* isCountedOnly= */ false,
            outcomes::add));
    assertEquals(read, store.rowsScanned(ColumnFamily.ITEMS, ColumnFamily.LOCAL_INDEX_ROWS));
    return outcomes.getFirst();
  }

  private void assertNotReady() {
    assertEquals(new Outcome.NotReady(), split());
  }

  private void assertSplitExactly() {
    assertInstanceOf(Outcome.Applied.class, split());
    for (int place = 0; place < 2; place++) {
      PartitionCounters counters = group.counters(divided.partitions().get(place).partition());
      LocalIndexCounters rows = counters.localIndexes().getFirst();
      KeyRange range = divided.range(place);
      assertEquals(
          stored(ColumnFamily.ITEMS, range), List.of(counters.itemCount(), counters.itemBytes()));
      assertEquals(
          stored(ColumnFamily.LOCAL_INDEX_ROWS, range), List.of(rows.rowCount(), rows.rowBytes()));
    }
    for (MemoryStore snapshot : snapshots) {
      assertThrows(StoreClosedException.class, () -> snapshot.size(ColumnFamily.ITEMS));
    }
  }

  private Cursor cursor(ColumnFamily family, KeyRange range) {
    return store.cursor(family, range.start().array(), range.end().array(), Direction.FORWARD);
  }

  private List<Long> stored(ColumnFamily family, KeyRange range) {
    long count = 0;
    long bytes = 0;
    try (Cursor cursor = cursor(family, range)) {
      for (; cursor.isValid(); cursor.next()) {
        count++;
        bytes += Envelope.open(cursor.key(), cursor.value()).itemSize();
      }
    }
    return List.of(count, bytes);
  }

  @Test
  void theWriterReadsNoRowAndAddsTheWritesBeforeDuringAndAfterTheCount() {
    assertNotReady();
    MemoryStore snapshot = snapshots.getFirst();
    write();
    assertNotReady();
    assertEquals(0, snapshot.rowsScanned(ColumnFamily.ITEMS, ColumnFamily.LOCAL_INDEX_ROWS));
    snapshot.afterNextCursor(this::write);
    counts.remove().run();
    assertTrue(snapshot.cursorCount() > 2, "each family was read at once");
    write();
    assertSplitExactly();
    assertEquals(1, snapshots.size());
  }

  @Test
  void withoutAFreeThreadTheCountBeginsLater() {
    group.countWith(_ -> {
      throw new RejectedExecutionException();
    });
    assertNotReady();
    write();
    group.countWith(counts::add);
    assertNotReady();
    counts.remove().run();
    assertSplitExactly();
  }

  @Test
  void aCountEndsWithItsLeadership() {
    assertNotReady();
    node.logs.getFirst().follow("other");
    node.logs.getFirst().lead();
    write();
    counts.remove().run();
    assertEquals(0, snapshots.getFirst().cursorCount());
    assertNotReady();
    counts.remove().run();
    assertSplitExactly();
  }

  @Test
  void damageIsReportedOnceAndARepairedPartitionSplits() {
    byte[] key;
    byte[] value;
    try (Cursor cursor = cursor(ColumnFamily.ITEMS, divided.range(1))) {
      key = cursor.key();
      value = cursor.value();
    }
    byte[] damaged = value.clone();
    damaged[damaged.length / 2] ^= 1;
    overwrite(key, damaged);
    assertNotReady();
    counts.remove().run();
    assertInstanceOf(Outcome.Damaged.class, split());

    overwrite(key, value);
    assertNotReady();
    counts.remove().run();
    assertSplitExactly();
  }

  private void overwrite(byte[] key, byte[] value) {
    WriteSet change = new WriteSet();
    change.put(ColumnFamily.ITEMS, key, value);
    store.apply(change);
  }
}
