package dev.partita.global.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.engine.change.Version;
import dev.partita.global.replication.DigestPage.Digest;
import dev.partita.storage.format.FieldReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private static final long HORIZON = 100;

  private static Digest item(int key, long time, long checksum) {
    return new Digest(new byte[] {(byte) key}, new Version(time, 0), false, checksum);
  }

  private static Digest tombstone(long time) {
    return new Digest(new byte[] {1}, new Version(time, 0), true, 0);
  }

  private static String verdict(List<Digest> here, List<Digest> there) {
    DigestPage received =
        DigestPage.decode(FieldReader.ofRecord(new DigestPage(there, null).encode().toRecord()));
    Comparison result =
        Comparison.of(Map.of("a", new DigestPage(here, null), "b", received), HORIZON);
    return !result.diverged().isEmpty() ? "diverged" : result.lagging() > 0 ? "lagging" : "equal";
  }

  @Test
  void collectedTombstonesAreNoDifference() {
    assertEquals("equal", verdict(List.of(item(1, 50, -7)), List.of(item(1, 50, -7))));
    assertEquals("equal", verdict(List.of(tombstone(50)), List.of()));
  }

  @Test
  void writesAfterTheHorizonAndExpiriesAreLag() {
    assertEquals("lagging", verdict(List.of(item(1, 101, 7)), List.of()));
    assertEquals("lagging", verdict(List.of(item(1, 50, 7)), List.of(item(1, 101, 8))));
    assertEquals("lagging", verdict(List.of(item(1, 50, 7)), List.of(tombstone(101))));
    assertEquals("lagging", verdict(List.of(item(1, 50, 7)), List.of(tombstone(50))));
  }

  @Test
  void differencesAmongDeliveredWritesAreDivergence() {
    assertEquals("diverged", verdict(List.of(item(1, 100, 7)), List.of()));
    assertEquals("diverged", verdict(List.of(item(1, 50, 7)), List.of(item(1, 60, 7))));
    assertEquals("diverged", verdict(List.of(item(1, 50, 7)), List.of(item(1, 50, 8))));
    assertEquals("diverged", verdict(List.of(item(1, 50, 7)), List.of(tombstone(60))));
  }

  @Test
  void onlyTheKeysThatAllPagesCoverAreCompared() {
    DigestPage longer = new DigestPage(List.of(item(1, 50, 7), item(200, 50, 7)), null);
    DigestPage shorter = new DigestPage(List.of(item(1, 50, 7)), new byte[] {(byte) 200});
    Comparison result = Comparison.of(Map.of("a", longer, "b", shorter), HORIZON);
    assertEquals(1, result.items());
    assertEquals(List.of(), result.diverged());
    assertArrayEquals(shorter.next(), result.next());
  }
}
