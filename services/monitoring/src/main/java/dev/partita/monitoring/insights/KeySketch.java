package dev.partita.monitoring.insights;

import dev.partita.base.Bytes;
import dev.partita.monitoring.metric.MetricBudget;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.datasketches.frequencies.ErrorType;
import org.apache.datasketches.frequencies.FrequentItemsSketch;
import org.apache.datasketches.hll.HllSketch;

/**
 * Estimates which of many keys come most. It starts small and grows as far as its budget allows, so
 * a lack of memory costs accuracy. Thread-safe.
 */
final class KeySketch {
  /** The least that the library supports. */
  private static final int MAP_SIZE_MIN = 1 << 3;

  /** Larger sketches leave half of the budget to the smaller ones. */
  private static final int MAP_SIZE_SMALL = 1 << 6;

  /** A key with more than a thousandth of all is never missed. */
  private static final int MAP_SIZE_MAX = 1 << 11;

  /** The heap of a key besides its bytes. */
  private static final int KEY_BYTES = 48;

  private static final int LOG_REGISTERS = 10;
  private static final int KEYS_MAX = 100;

  /** Half units are the smallest that AWS charges. */
  private static final double PARTS = 2;

  private final MetricBudget.Share memory;
  private int mapSize = MAP_SIZE_MIN;
  private FrequentItemsSketch<Bytes> frequent = new FrequentItemsSketch<>(mapSize);
  private HllSketch unique = new HllSketch(LOG_REGISTERS);
  private long parts;

  /** The charge for each place of the map, enough for the longest key so far. */
  private int placeBytes;

  private boolean isLimited;
  private boolean isClosed;

  /**
   * What was counted.
   *
   * @param keys the most frequent keys with their estimated sums
   * @param sum of all keys
   * @param unique a sketch that can be united with others
   * @param isLimited whether a lack of memory made {@code keys} less accurate
   */
  record Counted(Map<Bytes, Double> keys, double sum, byte[] unique, boolean isLimited) {}

  KeySketch(MetricBudget.Share memory) {
    this.memory = memory;
  }

  synchronized void add(Bytes key, double value) {
    long weight = Math.max(1, Math.round(value * PARTS));
    parts += weight;
    unique.update(key.array());
    int keyBytes = KEY_BYTES + key.size();
    if (keyBytes <= placeBytes || resize(mapSize, keyBytes)) {
      // Before the sketch purges, so that its counts stay exact while it can grow.
      if (mapSize < MAP_SIZE_MAX
          && frequent.getNumActiveItems() >= frequent.getMaximumMapCapacity()) {
        var _ = resize(2 * mapSize, placeBytes);
      }
      frequent.update(key, weight);
    }
  }

  private boolean resize(int newMapSize, int newPlaceBytes) {
    long more = (long) newMapSize * newPlaceBytes - (long) mapSize * placeBytes;
    boolean mayGrow =
        newMapSize > Math.max(mapSize, MAP_SIZE_SMALL)
            ? memory.hasAmpleRoom(more)
            : memory.hasRoom(more);
    if (isClosed || !mayGrow) {
      isLimited = true;
      return false;
    }
    memory.add(more);
    if (newMapSize != mapSize) {
      frequent = new FrequentItemsSketch<Bytes>(newMapSize).merge(frequent);
    }
    mapSize = newMapSize;
    placeBytes = newPlaceBytes;
    return true;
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
    Counted counted = new Counted(keys, parts / PARTS, unique.toCompactByteArray(), isLimited);
    if (drains && parts > 0) {
      clear();
    }
    return counted;
  }

  private void clear() {
    memory.add(-(long) mapSize * placeBytes);
    mapSize = MAP_SIZE_MIN;
    placeBytes = 0;
    frequent = new FrequentItemsSketch<>(mapSize);
    unique = new HllSketch(LOG_REGISTERS);
    parts = 0;
    isLimited = false;
  }

  /** Releases its memory. Accesses that are still under way take none. */
  synchronized void close() {
    isClosed = true;
    clear();
  }
}
