package dev.partita.monitoring.insights;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.monitoring.metric.MetricBudget;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeySketchTest {
  private static final long BYTES_MAX = 4 << 20;

  private final MetricBudget budget = new MetricBudget(BYTES_MAX);
  private final MetricBudget.Share share = budget.new Share();

  private static Bytes key(int number, int length) {
    return Bytes.wrap(ByteBuffer.allocate(length).putInt(number).array());
  }

  @Test
  void countsAreExactWhileTheSketchCanGrow() {
    KeySketch sketch = new KeySketch(share);
    for (int number = 1; number <= 1_500; number++) {
      sketch.add(key(number, 20), number);
    }
    KeySketch.Counted counted = sketch.counted(/* drains= */ true);
    assertFalse(counted.isLimited());
    for (int number = 1_401; number <= 1_500; number++) {
      assertEquals(number, counted.keys().get(key(number, 20)));
    }
    assertEquals(0, budget.usedBytes());
  }

  @Test
  void manySketchesOfLongKeysShareTheBudgetAndStillFindTheHottest() {
    List<KeySketch> sketches = Stream.generate(() -> new KeySketch(share)).limit(40).toList();
    for (int number = 1; number <= 1_000; number++) {
      for (KeySketch sketch : sketches) {
        sketch.add(key(number % 4 == 0 ? 0 : number, 2_000), 1);
      }
    }
    assertTrue(budget.usedBytes() <= BYTES_MAX);
    long heldKeys = 0;
    for (KeySketch sketch : sketches) {
      KeySketch.Counted counted = sketch.counted(/* drains= */ false);
      assertTrue(counted.isLimited());
      assertEquals(1_000, counted.sum());
      assertEquals(key(0, 2_000), counted.keys().keySet().iterator().next());
      heldKeys += counted.keys().size();
      sketch.close();
    }
    assertTrue(heldKeys * 2_000 <= BYTES_MAX);
    assertEquals(0, budget.usedBytes());
  }

  @Test
  void withoutMemoryOnlyTheSumIsCountedUntilAnotherShareCloses() {
    MetricBudget.Share other = budget.new Share();
    other.add(BYTES_MAX);
    KeySketch sketch = new KeySketch(share);
    sketch.add(key(1, 20), 3);
    other.close();
    sketch.add(key(2, 20), 1);
    KeySketch.Counted counted = sketch.counted(/* drains= */ true);
    assertEquals(4, counted.sum());
    assertEquals(Map.of(key(2, 20), 1.0), counted.keys());
    assertTrue(counted.isLimited());
  }
}
