package dev.partita.conformance.endurance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The rule by which a node stays level: for each gauge, the median of the last quarter of the
 * samples exceeds that of the second by no more than a margin. The first quarter is the warm-up,
 * and medians ignore the peaks of compactions and merges.
 *
 * <p>A margin covers what a healthy node can vary, and does not grow with the run. So a minute only
 * finds gross leaks, while 90 minutes find 32 bytes of heap for each write, or a thread or a file
 * in every three minutes.
 */
final class Level {
  static final int SAMPLES_PER_QUARTER_MIN = 5;

  /** An idle node is level, which proves nothing. */
  static final int WRITES_PER_SAMPLE_MIN = 100;

  /** Two cached log segments of 2 MiB, and 4 MiB for the retained entries or the heat history. */
  private static final int HEAP_MEBIBYTES = 8;

  /** The heap may grow from 96 to 192 MiB, and a short run still compiles code. */
  private static final int UNCACHED_MEBIBYTES = 96;

  /** Each of the nine clients of the load may have a connection or none; logs roll over. */
  private static final int DESCRIPTORS = 12;

  /** Pools start their threads on demand, the timers eight at once. */
  private static final int THREADS = 12;

  /** Each flush adds six small files, and level 0 is merged after about four flushes. */
  private static final int DATA_FILES = 30;

  /**
   * The stream keeps 2 KB for each write for 24 hours, so data files must grow. They have up to 18
   * MiB, so one for each 2 MiB means that they are not merged or not deleted.
   */
  private static final int WRITES_PER_DATA_FILE = 1_000;

  /** The size of level 1, which counts as pending whenever level 0 is due. */
  private static final int PENDING_MEBIBYTES = 64;

  /**
   * A node that takes over a group, as one does after the first minute, starts up to 28 threads and
   * needs up to 5 MiB of heap. There are two groups, so further elections excuse nothing.
   */
  private static final int GROUPS = 2;

  private static final int THREADS_PER_GROUP = 30;
  private static final int HEAP_MEBIBYTES_PER_GROUP = 5;

  private final List<Sample> second;
  private final List<Sample> last;
  private final List<String> violations = new ArrayList<>();

  private Level(List<Sample> samples) {
    int quarter = samples.size() / 4;
    assertTrue(quarter >= SAMPLES_PER_QUARTER_MIN, "too few samples: " + samples.size());
    for (int i = 1; i < samples.size(); i++) {
      long writes = samples.get(i).writes() - samples.get(i - 1).writes();
      assertTrue(writes >= WRITES_PER_SAMPLE_MIN, "too few writes before sample " + i);
    }
    second = samples.subList(quarter, 2 * quarter);
    last = samples.subList(samples.size() - quarter, samples.size());
  }

  /** Describes each gauge that has grown in the samples of one node. */
  static List<String> violations(List<Sample> samples) {
    Level level = new Level(samples);
    double writes = median(level.last, Sample::writes) - median(level.second, Sample::writes);
    long warm = samples.get(samples.size() / 4 - 1).leaderships();
    int groups = Math.clamp(samples.getLast().leaderships() - warm, 0, GROUPS);
    level.compare(
        "heap", Sample::heapMebibytes, HEAP_MEBIBYTES + groups * HEAP_MEBIBYTES_PER_GROUP);
    level.compare("uncached memory", Sample::uncachedMebibytes, UNCACHED_MEBIBYTES);
    level.compare("descriptors", Sample::descriptors, DESCRIPTORS);
    level.compare("data files", Sample::dataFiles, DATA_FILES + writes / WRITES_PER_DATA_FILE);
    level.compare("threads", Sample::threads, THREADS + groups * THREADS_PER_GROUP);
    level.compare("pending compaction", Sample::pendingMebibytes, PENDING_MEBIBYTES);
    return level.violations;
  }

  private void compare(String name, ToDoubleFunction<Sample> gauge, double margin) {
    double from = median(second, gauge);
    double to = median(last, gauge);
    if (to - from > margin) {
      violations.add("%s grew from %.1f to %.1f, by over %.0f".formatted(name, from, to, margin));
    }
  }

  private static double median(List<Sample> samples, ToDoubleFunction<Sample> gauge) {
    return samples.stream().mapToDouble(gauge).sorted().toArray()[samples.size() / 2];
  }
}
