package dev.partita.monitoring.insights;

import dev.partita.base.Internal;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;

/**
 * The heap for reports of Contributor Insights, of all regions and accounts. They are built one at
 * a time, so that a report does not fail because of another. Thread-safe.
 */
@Internal
public final class ReportBudget {
  private final long bytesMax;
  private final Lock turn = new ReentrantLock(/* fair= */ true);

  /** A budget of this much heap. */
  public ReportBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Waits for its turn, and calls {@code report} with the bytes that it may use. */
  <T> T build(LongFunction<T> report) {
    turn.lock();
    try {
      return report.apply(bytesMax);
    } finally {
      turn.unlock();
    }
  }
}
