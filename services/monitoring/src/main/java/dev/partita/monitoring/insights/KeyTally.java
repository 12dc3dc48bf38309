package dev.partita.monitoring.insights;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sums values by key within a limit of heap. Beyond it, the lighter half of the keys is dropped,
 * and the others lose as much weight, so that a steady key outlasts those that were large once
 * (Misra and Gries, "Finding repeated elements").
 */
final class KeyTally {
  /** An entry and a text, without the characters. */
  private static final int ENTRY_BYTES = 160;

  private final long bytesMax;
  private final Map<List<String>, Count> counts = new HashMap<>();
  private long bytes;
  private boolean isLimited;

  private static final class Count {
    /** Since the key was last dropped. */
    double sum;

    double weight;
  }

  KeyTally(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  void add(List<String> keys, double value) {
    Count count = counts.get(keys);
    if (count == null) {
      while (bytes + bytes(keys) > bytesMax && counts.size() > 1) {
        dropHalf();
      }
      count = new Count();
      counts.put(keys, count);
      bytes += bytes(keys);
    }
    count.sum += value;
    count.weight += value;
  }

  private void dropHalf() {
    List<Map.Entry<List<String>, Count>> lighter =
        counts.entrySet().stream()
            .sorted(Comparator.comparingDouble(each -> each.getValue().weight))
            .limit(counts.size() / 2)
            .map(Map.Entry::copyOf)
            .toList();
    double lost = lighter.getLast().getValue().weight;
    for (Map.Entry<List<String>, Count> each : lighter) {
      counts.remove(each.getKey());
      bytes -= bytes(each.getKey());
    }
    counts.values().forEach(count -> count.weight -= lost);
    isLimited = true;
  }

  private static long bytes(List<String> keys) {
    return keys.stream().mapToLong(text -> ENTRY_BYTES + 2L * text.length()).sum();
  }

  /** The keys with the largest sums, in descending order. */
  List<Map.Entry<List<String>, Double>> largest(int countMax) {
    return counts.entrySet().stream()
        .map(each -> Map.entry(each.getKey(), each.getValue().sum))
        .sorted(Map.Entry.<List<String>, Double>comparingByValue().reversed())
        .limit(countMax)
        .toList();
  }

  /** Whether keys were dropped. */
  boolean isLimited() {
    return isLimited;
  }
}
