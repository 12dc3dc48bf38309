package dev.partita.engine.capacity;

import dev.partita.engine.capacity.Throttle.Limit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts reads or writes, what they used and how many exceeded a limit. Thread-safe. */
final class UseCounter {
  /** Half units are the smallest that AWS charges. */
  private static final double PARTS = 2;

  private final LongAdder parts = new LongAdder();
  private final LongAdder requests = new LongAdder();
  private final LongAccumulator leastParts = new LongAccumulator(Math::min, Long.MAX_VALUE);
  private final LongAccumulator mostParts = new LongAccumulator(Math::max, 0);
  private final Map<Limit, LongAdder> refused = new ConcurrentHashMap<>();

  void used(double units) {
    long used = (long) (units * PARTS);
    parts.add(used);
    requests.increment();
    leastParts.accumulate(used);
    mostParts.accumulate(used);
  }

  void refused(Limit limit) {
    refused(limit, 1);
  }

  private void refused(Limit limit, long count) {
    refused.computeIfAbsent(limit, _ -> new LongAdder()).add(count);
  }

  /** Adds all that another one has counted, which counts no more. */
  void add(UseCounter other) {
    parts.add(other.parts.sum());
    requests.add(other.requests.sum());
    leastParts.accumulate(other.leastParts.get());
    mostParts.accumulate(other.mostParts.get());
    other.refused.forEach((limit, count) -> refused(limit, count.sum()));
  }

  double units() {
    return parts.sum() / PARTS;
  }

  long requests() {
    return requests.sum();
  }

  long refusals(Limit limit) {
    LongAdder count = refused.get(limit);
    return count == null ? 0 : count.sum();
  }

  /**
   * The least and the most units of a request since the last drain; null if there was none.
   *
   * @param drains whether the next call begins anew
   */
  @Nullable UnitRange range(boolean drains) {
    long least = drains ? leastParts.getThenReset() : leastParts.get();
    long most = drains ? mostParts.getThenReset() : mostParts.get();
    return least == Long.MAX_VALUE ? null : new UnitRange(least / PARTS, most / PARTS);
  }
}
