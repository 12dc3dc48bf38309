package dev.partita.monitoring.insights;

import dev.partita.base.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.datasketches.frequencies.ErrorType;
import org.apache.datasketches.frequencies.FrequentItemsSketch;
import org.apache.datasketches.hll.HllSketch;

/**
 * Estimates which of many keys come most, in bounded memory: about 300 KB if keys are long.
 * Thread-safe.
 */
final class KeySketch {
  /** A key with more than a thousandth of all is never missed. */
  private static final int MAP_SIZE = 1 << 11;

  private static final int LOG_REGISTERS = 10;
  private static final int KEYS_MAX = 100;

  /** Half units are the smallest that AWS charges. */
  private static final double PARTS = 2;

  private FrequentItemsSketch<Bytes> frequent = new FrequentItemsSketch<>(MAP_SIZE);
  private HllSketch unique = new HllSketch(LOG_REGISTERS);

  /**
   * What was counted.
   *
   * @param keys the most frequent keys with their estimated sums
   * @param sum of all keys
   * @param unique a sketch that can be united with others
   */
  record Counted(Map<Bytes, Double> keys, double sum, byte[] unique) {}

  synchronized void add(Bytes key, double value) {
    frequent.update(key, Math.max(1, Math.round(value * PARTS)));
    unique.update(key.array());
  }

  /**
   * What was counted since the last drain.
   *
   * @param drains whether the next call begins at nothing
   */
  synchronized Counted counted(boolean drains) {
    Map<Bytes, Double> keys = new LinkedHashMap<>();
    for (var row : frequent.getFrequentItems(ErrorType.NO_FALSE_NEGATIVES)) {
      if (keys.size() < KEYS_MAX) {
        keys.put(row.getItem(), row.getEstimate() / PARTS);
      }
    }
    Counted counted =
        new Counted(keys, frequent.getStreamLength() / PARTS, unique.toCompactByteArray());
    if (drains && !keys.isEmpty()) {
      frequent = new FrequentItemsSketch<>(MAP_SIZE);
      unique = new HllSketch(LOG_REGISTERS);
    }
    return counted;
  }
}
