package dev.partita.conformance.endurance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The series have a sample for each minute of a long run. */
class LevelTest {
  private static final int MINUTES = 88;
  private static final long WRITES = 6_000;

  private static List<String> grown(int minutes, IntFunction<Sample> sample) {
    return Level.violations(IntStream.range(0, minutes).mapToObj(sample).toList()).stream()
        .map(violation -> violation.substring(0, violation.indexOf(" grew")))
        .toList();
  }

  private static Sample withHeap(long writes, double heap) {
    return new Sample(writes, heap, 300, 50, 100, 10, 60, 0, 0, 0);
  }

  private static Sample asLeader(int minute, int threads, int leaderships) {
    return new Sample(minute * WRITES, 30, 300, 50, 100, 10, threads, 0, 0, leaderships);
  }

  @Test
  void aSlowLeakOfEachGaugeIsFound() {
    assertEquals(
        List.of(
            "heap",
            "uncached memory",
            "descriptors",
            "data files",
            "threads",
            "pending compaction"),
        grown(
            MINUTES,
            minute ->
                new Sample(
                    minute * WRITES,
                    30 + minute * WRITES * 32.0 / (1 << 20),
                    250 + minute * 2.5,
                    50,
                    100 + minute / 3,
                    minute * 15L,
                    60 + minute / 3,
                    minute * 2,
                    0,
                    0)));
  }

  @Test
  void aStepInTheSecondHalfIsFound() {
    assertEquals(
        List.of("heap"),
        grown(MINUTES, minute -> withHeap(minute * WRITES, minute < 70 ? 30 : 40)));
  }

  @Test
  void aWarmUpPeaksAndASawtoothAreLevel() {
    assertEquals(
        List.of(),
        grown(
            MINUTES,
            minute ->
                withHeap(minute * WRITES, minute > 80 ? 150 : Math.min(minute, 20) + minute % 5)));
  }

  @Test
  void aFillingCacheAndTheFilesOfAStreamAreLevel() {
    assertEquals(
        List.of(),
        grown(
            MINUTES,
            minute ->
                new Sample(
                    minute * WRITES,
                    30,
                    200 + minute * 3,
                    minute * 3,
                    100,
                    minute * 3L,
                    60,
                    0,
                    0,
                    0)));
  }

  @Test
  void aTakeoverExcusesItsThreadsButRepeatedElectionsNoLeak() {
    assertEquals(
        List.of(),
        grown(MINUTES, minute -> minute < 50 ? asLeader(minute, 76, 0) : asLeader(minute, 104, 1)));
    assertEquals(
        List.of("threads"), grown(MINUTES, minute -> asLeader(minute, 2 * minute, minute)));
  }

  @Test
  void aRunThatProvesNothingIsRejected() {
    assertThrows(AssertionError.class, () -> grown(19, minute -> withHeap(minute * WRITES, 30)));
    assertThrows(
        AssertionError.class,
        () -> grown(MINUTES, minute -> withHeap(Math.min(minute, 60) * WRITES, 30)));
  }

  @Test
  void aMetricIsTheSumOfItsSeriesAndMustExist() {
    String metrics = "# HELP a_bytes 9\na_bytes{group=\"1\"} 2\na_bytes{group=\"2\"} 3.0E1\n";
    assertEquals(32, Sample.sum(metrics + "a_bytes_max 7\n", "a_bytes"));
    assertThrows(AssertionError.class, () -> Sample.sum(metrics, "a"));
  }
}
