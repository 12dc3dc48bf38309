package dev.partita.vector.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.format.KeyRange;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PendingRowsTest {
  private static final List<KeyRange> ALL = List.of(KeyRange.of(new byte[] {0}, new byte[] {9}));

  @Test
  void aKeyIsPendingUntilItsLastChangeIsPublished() {
    AtomicLong free = new AtomicLong(1_000);
    PendingRows rows = new PendingRows(free);
    rows.add(new byte[] {1});
    assertFalse(rows.take().wasBuffered());
    rows.add(new byte[] {1});
    assertTrue(rows.take().wasBuffered());
    rows.add(new byte[] {1});
    rows.clearBuffered();
    assertEquals(1, rows.keys(ALL, 1).size());
    assertFalse(rows.take().wasBuffered());
    assertEquals(1, rows.keys(ALL, 1).size());
    rows.clearBuffered();
    assertEquals(Set.of(), rows.keys(ALL, 1));
    assertEquals(1_000, free.get());
  }

  @Test
  void keysBeyondTheMemoryAreRefused() {
    PendingRows rows = new PendingRows(new AtomicLong(100));
    assertTrue(rows.add(new byte[] {1}) && rows.add(new byte[] {2}));
    assertFalse(rows.add(new byte[] {3}));
    assertNull(rows.keys(ALL, 1));
    rows.clear();
    assertTrue(rows.add(new byte[] {3}));
  }
}
