package dev.partita.engine.capacity;

import dev.partita.engine.capacity.Throttle.Limit;
import java.util.concurrent.atomic.DoubleAdder;
import org.jspecify.annotations.Nullable;

/**
 * The read units or the write units that all partitions of a table or global index share. Every
 * node of a cluster has a copy, which it charges with the use of all nodes. Thread-safe.
 */
final class TableTokens {
  /** Unused units are kept for so long, except where the quota of the account counts. */
  private static final int BURST_SECONDS = 300;

  private volatile @Nullable Allowance allowance;

  /**
   * What may be used a second, and why that is so.
   *
   * @param taken what other nodes do not know yet
   */
  private record Allowance(Limit limit, TokenBucket bucket, DoubleAdder taken) {}

  /** Changes what may be used; 0 for as much as the partitions give. */
  void allow(Limit limit, double unitsPerSecond, long nowNanos) {
    Allowance present = allowance;
    if (unitsPerSecond == 0) {
      allowance = null;
    } else if (present == null || present.limit != limit) {
      int burstSeconds = limit == Limit.ACCOUNT ? 1 : BURST_SECONDS;
      TokenBucket bucket = new TokenBucket(unitsPerSecond, burstSeconds, nowNanos);
      if (limit == Limit.PROVISIONED) {
        // On AWS a new table of one write unit takes a few hundred writes at once.
        bucket.fill(nowNanos);
      }
      allowance = new Allowance(limit, bucket, new DoubleAdder());
    } else {
      present.bucket.setRate(unitsPerSecond, nowNanos);
    }
  }

  /** The limit that is exceeded; null if none is. */
  @Nullable Limit exceeded(long nowNanos) {
    Allowance present = allowance;
    return present == null || present.bucket.hasTokens(nowNanos) ? null : present.limit;
  }

  /** Takes tokens, and returns the moment until which there are none; now if there is no limit. */
  long take(double units, long nowNanos) {
    Allowance present = allowance;
    if (present == null) {
      return nowNanos;
    }
    present.taken.add(units);
    return present.bucket.take(units, nowNanos);
  }

  /** As {@link #take}, for what was used on another node. */
  long takeElsewhere(double units, long nowNanos) {
    Allowance present = allowance;
    return present == null ? nowNanos : present.bucket.take(units, nowNanos);
  }

  /** The tokens taken here since the last call. */
  double drainTaken() {
    Allowance present = allowance;
    return present == null ? 0 : present.taken.sumThenReset();
  }

  /** Units a second; 0 for as much as the partitions give. */
  double allowed() {
    Allowance present = allowance;
    return present == null ? 0 : present.bucket.unitsPerSecond();
  }
}
