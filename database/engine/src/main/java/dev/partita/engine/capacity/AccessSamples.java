package dev.partita.engine.capacity;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some of the latest accesses to a partition, spread evenly over time: enough to name its hottest
 * keys and the key that halves its load. Thread-safe.
 */
final class AccessSamples {
  /** The load of the last half minute decides where to split; older samples are never read. */
  static final long KEPT_NANOS = 30_000_000_000L;

  /** The heap of a sample besides its key, with a part of the entry in the budget. */
  static final int SAMPLE_BYTES = 112;

  private static final int COUNT_MAX = 512;

  /** Between two samples, and up to a tenth more, so that no rhythm hides a key. */
  private static final long PAUSE_NANOS = 10_000_000;

  private static final int JITTER_MASK = (1 << 20) - 1;

  private final SampleBudget budget;

  // Not the meter, whose clock would keep a closed account reachable from the budget.
  private final UseCounter reads;
  private final UseCounter writes;

  private volatile long pauseEndsNanos;
  private @Nullable Link oldest;
  private @Nullable Link newest;
  private int count;
  private int bytes;
  private boolean isIdle;
  private double ratedUnits;
  private double load;

  /**
   * An access.
   *
   * @param key the storage key, or what the keys of a query begin with
   * @param units what it cost
   * @param nanos when it was
   */
  record Sample(byte[] key, double units, long nanos) {}

  /** A list, unlike an array, takes no memory for the samples that a cold partition lacks. */
  private static final class Link {
    final Sample sample;
    @Nullable Link next;

    Link(Sample sample) {
      this.sample = sample;
    }
  }

  AccessSamples(SampleBudget budget, UseCounter reads, UseCounter writes, long nowNanos) {
    this.budget = budget;
    this.reads = reads;
    this.writes = writes;
    this.pauseEndsNanos = nowNanos;
  }

  /** Call it after the access was counted. */
  void add(byte[] key, double units, long nowNanos) {
    if (nowNanos - pauseEndsNanos >= 0) {
      pauseEndsNanos = nowNanos + PAUSE_NANOS + (nowNanos & JITTER_MASK);
      if (budget.hasRoom()) {
        append(new Sample(key, units, nowNanos));
      }
    }
  }

  private synchronized void append(Sample sample) {
    Link added = new Link(sample);
    if (newest == null) {
      oldest = added;
      ratedUnits = usedUnits() - sample.units;
      load = 0;
      budget.join(this);
    } else {
      newest.next = added;
    }
    newest = added;
    isIdle = false;
    int before = bytes;
    count++;
    bytes += SAMPLE_BYTES + sample.key.length;
    while (oldest != null
        && (count > COUNT_MAX || sample.nanos - oldest.sample.nanos > KEPT_NANOS)) {
      removeOldest(oldest);
    }
    budget.resized(bytes - before);
  }

  private void removeOldest(Link removed) {
    oldest = removed.next;
    count--;
    bytes -= SAMPLE_BYTES + removed.sample.key.length;
    if (oldest == null) {
      newest = null;
      budget.leave(this);
    }
  }

  /** Drops the oldest samples until at most {@code bytesMax} remain, and returns what remains. */
  synchronized int trim(long bytesMax) {
    int before = bytes;
    while (oldest != null && bytes > bytesMax) {
      removeOldest(oldest);
    }
    budget.resized(bytes - before);
    return bytes;
  }

  /** Drops all samples if none was added since the last call. */
  synchronized void dropIfIdle() {
    if (isIdle) {
      trim(0);
    }
    isIdle = true;
  }

  /** The units used since the last call, plus half of what that call returned. */
  synchronized double rateLoad() {
    double used = usedUnits();
    load = load / 2 + used - ratedUnits;
    ratedUnits = used;
    return load;
  }

  private double usedUnits() {
    return reads.units() + writes.units();
  }

  /** Those after a moment. */
  synchronized List<Sample> since(long nanos) {
    List<Sample> found = new ArrayList<>();
    for (Link link = oldest; link != null; link = link.next) {
      if (link.sample.nanos - nanos > 0) {
        found.add(link.sample);
      }
    }
    return found;
  }
}
