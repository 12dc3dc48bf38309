package dev.partita.engine.group;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the command queues of a node's groups share. The first bytes of each queue do not
 * count, so that busy groups cannot shut out the others, and short queues never touch the counter.
 */
public final class QueueBudget {
  /** Leaves each queue to its own limit. */
  public static final QueueBudget UNLIMITED = new QueueBudget(Long.MAX_VALUE);

  /** An item of the largest size fits. */
  static final long RESERVED_BYTES = 512 << 10;

  private final long bytesMax;
  private final AtomicLong used = new AtomicLong();

  /** Concurrent commands may exceed {@code bytesMax} by one command for each group. */
  public QueueBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Whether a queue may grow from one size to another. */
  boolean allows(long before, long after) {
    long more = shared(after) - shared(before);
    return more == 0 || used.get() + more <= bytesMax;
  }

  /** A queue has changed its size. */
  void resized(long before, long after) {
    long more = shared(after) - shared(before);
    if (more != 0 && bytesMax != Long.MAX_VALUE) {
      used.addAndGet(more);
    }
  }

  private static long shared(long queueBytes) {
    return Math.max(0, queueBytes - RESERVED_BYTES);
  }
}
