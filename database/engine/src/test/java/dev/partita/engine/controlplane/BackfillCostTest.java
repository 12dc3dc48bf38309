package dev.partita.engine.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.partita.engine.group.LoggedChange;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.model.api.IndexStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackfillCostTest {
  private static final String TABLE = "abc";
  private static final String PADDING = "x".repeat(2_000);

  private static PropagatedIndex index(TestNode node) {
    return (PropagatedIndex) node.table(TABLE).index("byX");
  }

  private static boolean isActive(TestNode node) {
    return index(node).status() == IndexStatus.ACTIVE;
  }

  private static void startBackfill(TestNode node, int items) {
    node.create(TABLE);
    for (int i = 0; i < items; i++) {
      node.put(TABLE, i + PADDING, "old", i);
    }
    node.holdsAnswers = true;
    node.awaitsAnswers = true;
    node.restart();
    node.addIndex(TABLE, "byX", "x");
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 0", "1, 1, 300", "3, 0, 300"})
  void itemsEnterTheChangeLogOnlyIfTheirRowsComeLater(int groups, long delayMillis, int images) {
    try (TestNode node = new TestNode(groups)) {
      node.delay = _ -> delayMillis;
      startBackfill(node, 300);
      node.await(() -> isActive(node));
      assertEquals(300, node.rows(index(node), "x").size());
      List<LoggedChange> log = new ArrayList<>();
      for (PartitionPlacement place : node.table(TABLE).partitions()) {
        log.addAll(node.group(place).changes(place.partition(), 1, 1_000, Long.MAX_VALUE));
      }
      assertEquals(300, log.size());
      assertEquals(
          images, log.stream().filter(change -> change.record().newImage() != null).count());
    }
  }

  @Test
  void rowsStayExactWhenWritesAndRestartsInterruptTheBackfill() {
    for (int restartAt = 0; restartAt < 12; restartAt++) {
      try (TestNode node = new TestNode(1)) {
        startBackfill(node, 40);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 40; i += 2) {
          node.put(TABLE, i + PADDING, "interim", i);
          node.scheduler.runSteps(1);
          node.put(TABLE, i + PADDING, "new", i);
          expected.addAll(List.of("new=" + i + PADDING, "old=" + (i + 1) + PADDING));
          if (i == 2 * restartAt) {
            node.restart();
          }
        }
        node.await(() -> isActive(node));
        node.restart();
        node.runSideFlows();
        assertEquals(expected.stream().sorted().toList(), node.rows(index(node), "x"));
      }
    }
  }

  @Test
  void theProgressOfLargeItemsIsStoredByTheirSize() {
    try (TestNode node = new TestNode(1)) {
      startBackfill(node, 12_000);
      while (node.table(TABLE).derived().backfills().isEmpty()) {
        assertFalse(isActive(node));
        node.scheduler.runSteps(1);
      }
      node.restart();
      node.await(() -> isActive(node));
      assertEquals(12_000, node.rows(index(node), "x").size());
    }
  }
}
