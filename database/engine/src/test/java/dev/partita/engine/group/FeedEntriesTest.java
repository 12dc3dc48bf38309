package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.group.GroupCommand.CloseTime;
import dev.partita.engine.group.GroupCommand.ConfirmChanges;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands of the subscribers of many tables share log entries. */
class FeedEntriesTest {
  private static final int TABLES = 50;
  private static final List<String> SUBSCRIBERS = List.of("archive", "kinesis");

  private final ArrayDeque<Runnable> steps = new ArrayDeque<>();
  private final MemoryNode node = new MemoryNode(1, steps::add);
  private final List<TableDescriptor> tables = new ArrayList<>();

  @BeforeEach
  void createTables() {
    List<Subscription> subscriptions =
        SUBSCRIBERS.stream().map(id -> new Subscription(id, id, false, Map.of())).toList();
    for (int table = 0; table < TABLES; table++) {
      tables.add(
          node.create("table" + table, 1, DerivedData.NONE.withSubscriptions(subscriptions)));
    }
    run();
  }

  private ReplicationGroup group() {
    return node.groups().all().getFirst();
  }

  /** Returns the number of new entries. */
  private long run() {
    long before = group().lastEntry();
    for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
      step.run();
    }
    return group().lastEntry() - before;
  }

  private void put(TableDescriptor table, String key) {
    Item item =
        Item.of(Map.of("p", new StringValue(key), "c", NumberValue.of(DecimalNumber.of(0))));
    node.router()
        .write(
            table,
            ItemKeys.ofItem(table, item),
            TestWrites.put(item),
            1,
            outcome -> assertInstanceOf(Outcome.Applied.class, outcome));
  }

  private static PartitionId partition(TableDescriptor table) {
    return table.partitions().getFirst().partition();
  }

  @Test
  void confirmationsOfOnePartitionDoNotOverwriteEachOther() {
    tables.forEach(table -> put(table, "a"));
    run();
    for (TableDescriptor table : tables) {
      for (String subscriber : SUBSCRIBERS) {
        List<ConfirmChanges.Position> all =
            List.of(new ConfirmChanges.Position(partition(table), 1));
        group().submit(new ConfirmChanges(table.tableId(), subscriber, all, _ -> {}));
      }
    }

    long entries = run();

    assertTrue(entries < TABLES / 2, entries + " entries");
    node.restart();
    run();
    for (TableDescriptor table : tables) {
      for (String subscriber : SUBSCRIBERS) {
        assertEquals(1, group().changeLog(partition(table)).cursor(subscriber).confirmed());
      }
    }
  }

  @Test
  void timeIsClosedBetweenTheWritesOfItsTable() {
    Map<TableDescriptor, Outcome> closed = new HashMap<>();
    for (TableDescriptor table : tables) {
      put(table, "before");
      group().submit(new CloseTime(table.tableId(), 0, outcome -> closed.put(table, outcome)));
      put(table, "after");
    }

    long entries = run();

    assertTrue(entries < TABLES / 2, entries + " entries");
    for (TableDescriptor table : tables) {
      long time = assertInstanceOf(Outcome.TimeClosed.class, closed.get(table)).closed();
      List<LoggedChange> changes =
          group().readChanges(partition(table), 1, 10, Long.MAX_VALUE).join().changes();
      assertEquals(2, changes.size());
      assertTrue(changes.getFirst().record().writeTime() <= time);
      assertTrue(changes.getLast().record().writeTime() > time);
    }
  }
}
