package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The increments of one counter, and the values that a read may therefore return. A slow client
 * records an acknowledgement late and the start of a read early. Both only relax the check, so it
 * needs no tolerance. Thread-safe.
 */
final class CounterHistory {
  /** By value, the time at which the counter was first known to have reached it. */
  private final NavigableMap<Long, Long> reachedAtNanos = new TreeMap<>();

  private long attempts;

  /** Call this before sending an increment. */
  synchronized void attempt() {
    attempts++;
  }

  /** An increment or a strongly consistent read has returned {@code value}. */
  synchronized void reached(long value, long nanos) {
    if (reachedAtNanos.ceilingKey(value) == null) {
      reachedAtNanos.put(value, nanos);
    }
  }

  /** Asserts that {@code value} was current at most {@code bound} before its read began. */
  synchronized void check(String read, long value, long startNanos, Duration bound) {
    assertTrue(value <= attempts, () -> read + " returned " + value + ", which nobody wrote");
    Map.Entry<Long, Long> newer = reachedAtNanos.higherEntry(value);
    if (newer != null) {
      Duration age = Duration.ofNanos(startNanos - newer.getValue());
      assertTrue(
          age.compareTo(bound) <= 0,
          () ->
              "stale %s: it returned %d, but began %d ms after %d was acknowledged (limit %d ms)"
                  .formatted(read, value, age.toMillis(), newer.getKey(), bound.toMillis()));
    }
  }
}
