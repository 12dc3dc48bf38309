package dev.partita.engine.balance;

import java.util.Arrays;

/**
 * The latest samples of a partition's load. Their interquartile mean ignores short spikes and gaps.
 * Not thread-safe.
 */
final class LoadHistory {
  static final int SAMPLES = 8;

  /** Up to this many samples at either end are ignored. */
  static final int TRIMMED = SAMPLES / 4;

  /** Fewer samples are too uncertain to act on. */
  static final int SAMPLES_MIN = 4;

  private final float[] samples = new float[SAMPLES];
  private int count;
  private int next;
  private double used;

  /** Stands in for the first sample. */
  private double estimate;

  /** Begins when the partition has used {@code used} units. */
  LoadHistory(double used, double estimate) {
    this.used = used;
    this.estimate = estimate;
  }

  /** Adds a sample: {@code seconds} after the last one, the partition has used {@code usedNow}. */
  void add(double usedNow, double seconds) {
    samples[next] = (float) (Math.max(0, usedNow - used) / seconds);
    used = usedNow;
    next = (next + 1) % SAMPLES;
    count = Math.min(SAMPLES, count + 1);
    float[] sorted = Arrays.copyOf(samples, count);
    Arrays.sort(sorted);
    int trimmed = count * TRIMMED / SAMPLES;
    double sum = 0;
    for (int place = trimmed; place < count - trimmed; place++) {
      sum += sorted[place];
    }
    estimate = sum / (count - 2 * trimmed);
  }

  /** Units per second. */
  double load() {
    return estimate;
  }

  boolean isYoung() {
    return count < SAMPLES_MIN;
  }
}
