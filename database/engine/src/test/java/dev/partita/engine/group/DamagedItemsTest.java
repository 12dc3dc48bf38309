package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.change.ChangeCapture;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ProjectionType;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What cannot be read refuses the writes that need it, and no others. */
class DamagedItemsTest extends TransactionEvaluation {
  private static final KeySchema KEY =
      new KeySchema(key("p", KeyType.HASH), key("s", KeyType.RANGE));
  private static final IndexDefinition BY_V =
      new IndexDefinition(
          "byV",
          1,
          new KeySchema(key("p", KeyType.HASH), key("v", KeyType.RANGE)),
          new ProjectedAttributes(ProjectionType.ALL, List.of()));

  private static KeyAttribute key(String name, KeyType type) {
    return new KeyAttribute(name, type, AttributeType.S);
  }

  /** The file is sound, but not the value in it. */
  private void damageValue(String partitionKey) {
    WriteSet damage = new WriteSet();
    damage.put(ColumnFamily.ITEMS, key(partitionKey), new byte[] {1, 2, 3});
    store.apply(damage);
  }

  @Test
  void writesOfDamagedItemsAreRefusedAndTheRestOfTheBatchIsDone() {
    put("a", "1");
    put("b", "2");
    put("c", "3");
    store.setDamaged(ColumnFamily.ITEMS, key("a"), true);
    damageValue("b");
    PartitionCounters before = counters();
    List<Outcome> outcomes = new ArrayList<>();
    submit(single("a", putting("blind"), outcomes));
    submit(single("b", DELETE, outcomes));
    submit(single("c", putting("33"), outcomes));
    submit(single("d", putting("4"), outcomes));
    run();
    assertTrue(fatal.isEmpty(), fatal::toString);
    assertInstanceOf(Outcome.Damaged.class, outcomes.get(0));
    assertInstanceOf(Outcome.Damaged.class, outcomes.get(1));
    assertInstanceOf(Outcome.Applied.class, outcomes.get(2));
    assertInstanceOf(Outcome.Applied.class, outcomes.get(3));
    assertEquals("33", value("c"));
    assertEquals("4", value("d"));
    assertEquals(
        new PartitionCounters(
            before.itemCount() + 1, before.itemBytes() + size("4") + 1, before.lastSequence() + 2),
        group.counters(PARTITION));
    store.setDamaged(ColumnFamily.ITEMS, key("a"), false);
    assertEquals("1", value("a"));
  }

  @Test
  void aTransactionWithADamagedItemChangesNothing() {
    put("a", "1");
    store.setDamaged(ColumnFamily.ITEMS, key("a"), true);
    assertInstanceOf(Outcome.Damaged.class, write(item("b", COUNT), item("a", COUNT)));
    assertEquals(null, value("b"));
    assertInstanceOf(Outcome.TransactionApplied.class, write(item("b", COUNT)));
  }

  /** Its items are written only after all that their writing needs was read. */
  @Test
  void aPreparedTransactionIsCommittedWhollyOnceItsCountsCanBeRead() {
    install(new PartitionSchema(KEY, List.of(BY_V), ChangeCapture.NONE, null), 2);
    TransactionId id = id(1);
    assertInstanceOf(
        Outcome.TransactionPrepared.class,
        prepareAtLedger(id, token("t", 1), sorted("1", "x"), sorted("2", "y")));
    byte[] collection =
        GroupKeys.collectionBytes(
            ItemKeyFormat.collectionPrefix(ItemKeyFormat.encode(TABLE, utf8("p"), utf8("1"))));
    store.setDamaged(ColumnFamily.META, collection, true);
    Outcome refused =
        outcome(callback ->
            new TransactionCommand.CommitTransaction(
                id, List.of(ELSEWHERE), 0, List.of(1), callback));
    assertInstanceOf(Outcome.Damaged.class, refused);
    assertEquals(0, store.size(ColumnFamily.ITEMS));
    store.setDamaged(ColumnFamily.META, collection, false);
    assertTrue(commit(id, 0).committed());
    assertEquals(2, store.size(ColumnFamily.ITEMS));
    assertEquals(2, counters().itemCount());
  }

  /** A row follows from its item: unlike that, it need not be known to be replaced. */
  @Test
  void damagedRowsOfAGlobalIndexAreReplaced() {
    PartitionId index = new PartitionId(9);
    int indexTable = 9;
    KeyRange range =
        KeyRange.of(ItemKeyFormat.hashBoundary(indexTable, 0), ItemKeyFormat.tableEnd(indexTable));
    outcome(callback ->
        new GroupCommand.InstallPartition(
            new PartitionDescriptor(index, indexTable, 1, 1, range, PartitionSchema.PLAIN),
            callback));
    byte[] rowKey = ItemKeyFormat.encode(indexTable, utf8("row"), NO_SORT_KEY);
    Item row = Item.of(Map.<String, AttributeValue>of("v", new StringValue("v")));
    store.setDamaged(ColumnFamily.ITEMS, rowKey, true);
    List<IndexRowWrite> rows =
        List.of(new IndexRowWrite(1, rowKey, row, IndexRowWrite.UNKNOWN, IndexRowWrite.Cost.WRITE));
    assertInstanceOf(
        Outcome.Applied.class,
        outcome(callback ->
            new GroupCommand.ApplyIndexRows(
                index, indexTable, PARTITION, 1, rows, 1, 10, callback)));
    store.setDamaged(ColumnFamily.ITEMS, rowKey, false);
    assertEquals("v", valueOf(group.items().read(rowKey)));
  }

  private PartitionCounters counters() {
    return Objects.requireNonNull(group.counters(PARTITION));
  }
}
