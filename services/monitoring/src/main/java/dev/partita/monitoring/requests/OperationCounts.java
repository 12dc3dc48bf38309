package dev.partita.monitoring.requests;

import dev.partita.base.DurationHistogram;
import dev.partita.model.api.ErrorType;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the requests of one operation since the start. Thread-safe. */
public final class OperationCounts {
  private final DurationHistogram durations = new DurationHistogram();
  private final Map<ErrorType, LongAdder> errors = new ConcurrentHashMap<>();

  OperationCounts() {}

  void answered(long tookNanos) {
    durations.add(tookNanos);
  }

  void failed(ErrorType type, long tookNanos) {
    errors.computeIfAbsent(type, _ -> new LongAdder()).increment();
    answered(tookNanos);
  }

  /** The times that requests with a response took, including those that returned an error. */
  public DurationHistogram durations() {
    return durations;
  }

  /** The number of responses with each error. */
  public Map<ErrorType, Long> errors() {
    Map<ErrorType, Long> counts = new EnumMap<>(ErrorType.class);
    errors.forEach((type, count) -> counts.put(type, count.sum()));
    return counts;
  }
}
