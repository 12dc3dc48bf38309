package dev.partita.backup.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class HashRangeTest {
  private static void assertContiguous(List<HashRange> ranges) {
    long next = 0;
    for (HashRange range : ranges) {
      assertEquals(next, range.first());
      assertTrue(Long.compareUnsigned(range.first(), range.last()) <= 0);
      next = range.last() + 1;
    }
    assertEquals(0, next);
  }

  @Test
  void neighboursInOneGroupShareARange() {
    TableDescriptor table = new MemoryNode(1).create("orders", 8, DerivedData.NONE);
    assertEquals(List.of(HashRange.ALL), HashRange.of(table, 8));
  }

  @Test
  void fewerRangesThanPartitionsStillUseAllGroups() {
    TableDescriptor table = new MemoryNode(4).create("orders", 32, DerivedData.NONE);
    assertEquals(32, HashRange.of(table, 100).size());
    for (int count = 1; count <= 32; count++) {
      List<HashRange> ranges = HashRange.of(table, count);
      assertEquals(count, ranges.size());
      assertContiguous(ranges);
      assertEquals(
          Math.min(count, 4),
          ranges.stream()
              .map(range -> ItemKeyFormat.hashBoundary(table.tableId(), range.home()))
              .map(key -> table.partitionMap().placement(key).group())
              .distinct()
              .count());
    }
  }
}
