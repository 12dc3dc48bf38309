package dev.partita.engine.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.IndexDraft;
import dev.partita.engine.metadata.PartitionMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TableSpreadTest {
  /** For the table and its index, which ask for four partitions: how many each group has. */
  private static List<Map<Integer, Long>> counts(Integer... turns) {
    try (TestNode node = new TestNode(3)) {
      List<IndexDraft> indexes = List.of(TestNode.indexDraft("byX", "x"));
      TableDraft draft =
          new TableDraft("abc", TestNode.KEY, TestNode.ON_DEMAND, Map.of(), 4, indexes, null, 99);
      node.change(
          "abc",
          maker -> maker.table(draft, Stream.of(turns).map(ReplicationGroupId::new).toList()));
      return node.table("abc").maps().stream().map(TableSpreadTest::counts).toList();
    }
  }

  private static Map<Integer, Long> counts(PartitionMap map) {
    return map.partitions().stream()
        .collect(Collectors.groupingBy(one -> one.group().value(), Collectors.counting()));
  }

  @Test
  void partitionsAreDealtInWholeRounds() {
    Map<Integer, Long> even = Map.of(1, 2L, 2, 2L, 3, 2L);
    assertEquals(List.of(even, even), counts(1, 2, 3));
    Map<Integer, Long> weighted = Map.of(1, 4L, 3, 2L);
    assertEquals(List.of(weighted, weighted), counts(1, 3, 1));
  }

  @Test
  void aGroupThatIsNotReadyGetsNothing() {
    assertEquals(List.of(Map.of(2, 4L), Map.of(2, 4L)), counts(2, 7));
  }
}
