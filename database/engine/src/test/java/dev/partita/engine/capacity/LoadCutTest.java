package dev.partita.engine.capacity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.capacity.AccessSamples.Sample;
import dev.partita.storage.format.ItemKeyFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadCutTest {
  private static final int TABLE = 7;

  private final List<Sample> samples = new ArrayList<>();

  private static byte[] key(String partitionKey, int sortKey) {
    return ItemKeyFormat.encode(
        TABLE, partitionKey.getBytes(StandardCharsets.UTF_8), new byte[] {(byte) sortKey});
  }

  private void access(byte[] key) {
    samples.add(new Sample(key, 1, samples.size()));
  }

  private int below(byte[] cut) {
    return (int)
        samples.stream().filter(sample -> Arrays.compareUnsigned(sample.key(), cut) < 0).count();
  }

  @Test
  void manyKeysAreDividedInTheMiddleOfTheirLoad() {
    for (int access = 0; access < 400; access++) {
      access(key("key" + access % 100, 0));
    }
    byte[] cut = LoadCut.of(samples, false);
    assertNotNull(cut);
    assertEquals(200, below(cut), 4);
    assertEquals(ItemKeyFormat.partitionKeyLengthOffset(), cut.length, "a hash suffices");
  }

  @Test
  void twoHotKeysGoToDifferentPartitions() {
    for (int access = 0; access < 100; access++) {
      access(key(access % 2 == 0 ? "one" : "other", 0));
    }
    byte[] cut = LoadCut.of(samples, true);
    assertNotNull(cut);
    assertEquals(50, below(cut));
  }

  /** A hot item ends alone in its partition if the others make it worth while. */
  @Test
  void oneHotItemIsPartedFromTheOthersButNotFromItself() {
    for (int access = 0; access < 100; access++) {
      access(key(access % 10 < 7 ? "hot" : "cool" + access, 0));
    }
    byte[] cut = LoadCut.of(samples, false);
    assertNotNull(cut);
    samples.clear();
    for (int access = 0; access < 100; access++) {
      access(key("hot", 0));
    }
    assertNull(LoadCut.of(samples, false));
  }

  @Test
  void anItemCollectionIsDividedUnlessALocalIndexKeepsItTogether() {
    for (int access = 0; access < 200; access++) {
      access(key("p", access * 37 % 100));
    }
    byte[] cut = LoadCut.of(samples, false);
    assertNotNull(cut);
    assertEquals(100, below(cut), 2);
    assertTrue(cut.length <= key("p", 0).length);
    assertNull(LoadCut.of(samples, true));
  }

  /** Such as times: all later accesses would go to one of the parts. */
  @Test
  void sortKeysThatOnlyRiseAreLeftAlone() {
    for (int access = 0; access < 100; access++) {
      access(key("p", access));
    }
    assertNull(LoadCut.of(samples, false));
  }

  @Test
  void fewAccessesSayNothing() {
    for (int access = 0; access < 19; access++) {
      access(key("key" + access, 0));
    }
    assertNull(LoadCut.of(samples, false));
    access(key("key19", 0));
    byte[] cut = LoadCut.of(samples, false);
    assertNotNull(cut);
    assertArrayEquals(ItemKeyFormat.hashBoundary(TABLE, ItemKeyFormat.hashOf(cut)), cut);
  }
}
