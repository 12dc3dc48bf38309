package dev.partita.conformance.storm;

import java.util.ArrayList;
import java.util.List;

/** Measures how long a client waits for successful responses. Thread-safe. */
final class Waits {
  private static final double NANOS_PER_MILLI = 1e6;

  private final List<Long> nanos = new ArrayList<>();
  private final List<String> lost = new ArrayList<>();
  private int refusals;
  private int unserved;

  /** Records that a request succeeded this long after it was first sent. */
  synchronized void served(long waitedNanos) {
    nanos.add(waitedNanos);
  }

  /** Records that a request failed and will be repeated. */
  synchronized void refused() {
    refusals++;
  }

  /** Records that a request was given up. */
  synchronized void unserved() {
    unserved++;
  }

  /** Records that an acknowledged item was missing. */
  synchronized void lost(String id) {
    lost.add(id);
  }

  synchronized int answers() {
    return nanos.size();
  }

  synchronized int refusals() {
    return refusals;
  }

  synchronized int unservedCount() {
    return unserved;
  }

  synchronized List<String> lost() {
    return List.copyOf(lost);
  }

  /**
   * The wait in milliseconds that the fraction {@code share} of all requests did not exceed; 0 if
   * there were none.
   */
  synchronized double millis(double share) {
    if (nanos.isEmpty()) {
      return 0;
    }
    List<Long> sorted = nanos.stream().sorted().toList();
    int rank = (int) Math.ceil(share * sorted.size());
    return sorted.get(Math.max(1, rank) - 1) / NANOS_PER_MILLI;
  }
}
