package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamagedRangesTest {
  private final List<DamagedFileException> reported = new ArrayList<>();
  private final DamagedRanges ranges = new DamagedRanges(List::of, reported::add);

  private DamagedFileException locate(int position) {
    return ranges.locate(
        ColumnFamily.ITEMS, new DamagedFileException("/gone/000007.sst", position, "test", null));
  }

  @Test
  void eachDamagedPartIsReportedOnce() {
    locate(1);
    locate(2);
    assertNotNull(locate(1).range());
    assertEquals(List.of(1L, 2L), reported.stream().map(DamagedFileException::position).toList());
    assertEquals(1, ranges.fileCount());
  }

  /** A disk that fails completely must fill neither the memory nor the log. */
  @Test
  void damageBeyondTheBoundIsStillDamage() {
    for (int part = 0; part < DamagedRanges.RANGES_MAX; part++) {
      assertNotNull(locate(part).range());
    }
    assertNull(locate(DamagedRanges.RANGES_MAX).range());
    assertNotNull(locate(0).range());
    assertEquals(DamagedRanges.RANGES_MAX, reported.size());
  }
}
