package dev.partita.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TablePassesTest {
  private final MemoryNode node = new MemoryNode(2);
  private final TablePasses passes = new TablePasses(node.catalog(), node.groups(), 100);

  private long visitsInAMinute(int tables) {
    for (int table = node.catalog().allTables().size(); table < tables; table++) {
      node.create("table" + table, 1, DerivedData.NONE);
    }
    assertEquals(2, passesIn(2));
    return tables * passesIn(600);
  }

  private long passesIn(int ticks) {
    return IntStream.range(0, ticks).filter(_ -> passes.isDue()).count();
  }

  @Test
  void idleTablesAreVisitedAtABoundedRateAndAnElectionAtOnce() {
    long few = visitsInAMinute(25);
    long many = visitsInAMinute(500);
    assertTrue(many > 0 && many <= 3 * few, few + " and " + many);

    assertEquals(0, passesIn(1));
    node.logs.getFirst().follow("other");
    node.logs.getFirst().lead();
    assertEquals(1, passesIn(1));
  }
}
