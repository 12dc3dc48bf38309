package dev.partita.engine.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.engine.group.GroupCommand.ConfirmChanges;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** No subscriber runs in these tests: the ages come from the change logs alone. */
class BacklogAgeTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final MemoryNode node = new MemoryNode(2);
  private final TableDescriptor table =
      node.create(
          "orders",
          4,
          DerivedData.NONE.withSubscriptions(
              List.of(
                  new Subscription("1", "slow", /* oldImages= */ false, Map.of()),
                  new Subscription("2", "fast", /* oldImages= */ false, Map.of()))));
  private ChangeLogUpkeep upkeep = start();

  private ChangeLogUpkeep start() {
    ChangeLogUpkeep started =
        new ChangeLogUpkeep(
            node.catalog(),
            node.groups(),
            node.serviceClock,
            node.scheduler,
            UpkeepSettings.DEFAULT,
            (_, _) -> {});
    started.start();
    return started;
  }

  private void putAndWait(String key, int sortKey) {
    NumberValue sort = NumberValue.of(DecimalNumber.of(sortKey));
    node.putItem(table, Item.of(Map.of("p", new StringValue(key), "c", sort)));
    node.scheduler.advance(MINUTE);
  }

  private void confirmAndWait(String subscription, long sequence) {
    for (PartitionPlacement placement : table.partitions()) {
      var position = new ConfirmChanges.Position(placement.partition(), sequence);
      node.group(placement)
          .submit(new ConfirmChanges(table.tableId(), subscription, List.of(position), _ -> {}));
    }
    node.scheduler.advance(MINUTE);
  }

  private void assertMinutes(String kind, int minutes) {
    assertEquals(
        minutes == 0 ? Map.of() : Map.of("orders", minutes * MINUTE.toMillis()),
        upkeep.backlogAgesMillis(Set.of(kind)));
  }

  @Test
  void theAgeFollowsEachCursor() {
    assertMinutes("slow", 0);
    putAndWait("a", 1);
    putAndWait("a", 2);
    assertMinutes("slow", 2);
    confirmAndWait("2", 2);
    assertMinutes("slow", 3);
    assertMinutes("fast", 0);
    confirmAndWait("1", 1);
    assertMinutes("slow", 3);
    confirmAndWait("1", 2);
    assertMinutes("slow", 0);
  }

  @Test
  void theNextLeaderAndARestartFindTheOldestChangeOfAllPartitions() {
    for (int key = 0; key < 10; key++) {
      putAndWait("k" + key, 1);
    }
    node.logs.forEach(log -> log.follow(null));
    node.scheduler.advance(MINUTE);
    assertMinutes("slow", 0);
    node.logs.forEach(log -> log.lead());
    node.scheduler.advance(MINUTE);
    assertMinutes("slow", 12);
    node.restart();
    upkeep = start();
    node.scheduler.advance(MINUTE);
    assertMinutes("slow", 13);
  }

  @Test
  void testControlsDoNotAgeABacklogAndUnsubscribingEndsIt() {
    putAndWait("a", 1);
    node.serviceClock.shift(Duration.ofDays(1));
    node.scheduler.advance(MINUTE);
    assertMinutes("slow", 2);
    node.change(table, DerivedData.NONE);
    assertMinutes("slow", 0);
  }
}
