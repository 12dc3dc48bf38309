package dev.partita.engine.fairness;

import dev.partita.base.Clock;
import java.util.concurrent.atomic.LongAdder;

/** A moving average of requests per second. Counting reads no clock. Thread-safe. */
public final class RequestRate {
  /** The time constant of the average. */
  private static final double AVERAGE_SECONDS = 1;

  private static final double NANOS_PER_SECOND = 1e9;

  private final Clock clock;
  private final LongAdder requests = new LongAdder();
  private long sampledRequests;
  private long sampledNanos;
  private double perSecond;

  public RequestRate(Clock clock) {
    this.clock = clock;
    this.sampledNanos = clock.monotonicNanos();
  }

  /** Counts one request. */
  public void add() {
    requests.increment();
  }

  /** The requests since the previous call count as evenly spread over that time. */
  public synchronized int perSecond() {
    long nanos = clock.monotonicNanos();
    double seconds = (nanos - sampledNanos) / NANOS_PER_SECOND;
    if (seconds > 0) {
      long total = requests.sum();
      double kept = Math.exp(-seconds / AVERAGE_SECONDS);
      perSecond = perSecond * kept + (total - sampledRequests) / seconds * (1 - kept);
      sampledRequests = total;
      sampledNanos = nanos;
    }
    return (int) perSecond;
  }
}
