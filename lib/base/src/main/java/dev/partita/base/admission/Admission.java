package dev.partita.base.admission;

/**
 * Admission control by queue delay, after CoDel (Nichols and Jacobson, 2012): a burst drains, but
 * overload leaves a standing queue.
 *
 * <p>The queue is observed in periods of at least 100 ms and four batches. It is overloaded if
 * every batch of a period left more behind than is served in 20 ms, and than the largest batch.
 * That amount, but at least a fixed minimum, then limits the queue, until a period passes without
 * overload or a refusal, or the queue runs empty. So few callers are never refused, however slowly
 * they are served.
 *
 * <p>Amounts are in any unit that is proportional to callers. Not thread-safe.
 */
public final class Admission {
  private static final long DELAY_NANOS_MAX = 20_000_000;
  private static final long PERIOD_NANOS_MIN = 100_000_000;
  private static final int PERIOD_BATCHES_MIN = 4;
  private static final long NO_LIMIT = Long.MAX_VALUE;

  private final long limitMin;
  private long limit = NO_LIMIT;
  private boolean isCongested;

  // The present period.
  private long beganNanos;
  private int batches;
  private long served;
  private long batchMax;
  private long leftMin;
  private boolean hasRefused;

  /** Nothing is refused while less than {@code limitMin} waits. */
  public Admission(long limitMin) {
    this.limitMin = limitMin;
  }

  /**
   * Whether a request may join the queue. At the limit, only tables with less than an equal share
   * of it are admitted, so the heaviest are refused first.
   *
   * @param tables how many tables have waiting requests
   */
  public boolean admits(long waiting, long waitingOfTable, int tables) {
    if (waiting < limit || waitingOfTable == 0 || waitingOfTable < limit / tables) {
      return true;
    }
    hasRefused = true;
    return false;
  }

  /** Records that a batch has left the queue, at a time of the monotonic clock. */
  public void taken(long nanos, long taken, long left) {
    if (left == 0 && (taken < limitMin || limit == NO_LIMIT)) {
      limit = NO_LIMIT;
      isCongested = false;
      batches = 0;
      return;
    }
    if (batches >= PERIOD_BATCHES_MIN && nanos - beganNanos >= PERIOD_NANOS_MIN) {
      endPeriod(nanos - beganNanos);
    } else if (batches > 0 && !isCongested && leftMin <= servedInTime(nanos - beganNanos)) {
      batches = 0; // Otherwise overload that begins now would be noticed a whole period later.
    }
    if (batches++ == 0) {
      beganNanos = nanos;
      served = 0;
      batchMax = 0;
      leftMin = left;
      hasRefused = false;
    }
    served += taken;
    batchMax = Math.max(batchMax, taken);
    leftMin = Math.min(leftMin, left);
  }

  /** What is served within the tolerated delay, if the period has lasted {@code nanos}. */
  private long servedInTime(long nanos) {
    return served * DELAY_NANOS_MAX / Math.max(1, nanos);
  }

  private void endPeriod(long nanos) {
    long servedInTime = servedInTime(nanos);
    long allowed = Math.max(servedInTime, batchMax);
    limit = leftMin > allowed || hasRefused ? Math.max(limitMin, allowed) : NO_LIMIT;
    isCongested = leftMin > servedInTime || isLimiting();
    batches = 0;
  }

  /** Whether the queue is overloaded, so that its length is limited. */
  public boolean isLimiting() {
    return limit != NO_LIMIT;
  }

  /**
   * Whether requests have waited over 20 ms for a whole period, however few they are. Background
   * work should then yield.
   */
  public boolean isCongested() {
    return isCongested;
  }
}
