package dev.partita.engine.pipeline;

import dev.partita.base.time.MovingAverage;
import dev.partita.replication.ReplicationLog;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a writer starts its next entry. An entry has a high fixed cost, so entries overlap
 * only if they spend much of their time on the network, and are then spread evenly over a round.
 */
public final class Pacer {
  /** Entries overlap if a round takes at most this many network round trips. */
  private static final int ROUND_TO_NETWORK_MAX = 4;

  /** Fewer than the pipeline holds, so that a slow round does not fill it. */
  private static final int ENTRIES_PER_ROUND = 6;

  /** With fewer concurrent callers, a larger batch saves too little to justify a delay. */
  private static final int GATHERED_CALLERS_MIN = 3;

  /** How long a group is assumed to have concurrent callers after it has seen one. */
  private static final long CONCURRENT_NANOS = 1_000_000_000;

  private final ReplicationLog log;
  private final AtomicReference<@Nullable Gathering> gathering = new AtomicReference<>();

  /** The moving average of the time from an append to its outcome. */
  private volatile long averageRoundNanos;

  private volatile long concurrentAtNanos;
  private volatile boolean wasConcurrent;

  /** Used by the writer only. */
  private long startedAtNanos;

  /** The writer should wait for {@code callers} commands, for at most {@code nanos}. */
  public record Gathering(int callers, long nanos, long expiresAtNanos) {}

  public Pacer(ReplicationLog log) {
    this.log = log;
  }

  /** Whether an entry should start while others are in flight. */
  public boolean overlaps() {
    long network = log.networkNanos();
    return network > 0 && averageRoundNanos <= ROUND_TO_NETWORK_MAX * network;
  }

  /** Notes that a command has arrived during a round. */
  public void sawConcurrentCaller(long nowNanos) {
    concurrentAtNanos = nowNanos;
    wasConcurrent = true;
  }

  /**
   * Whether waiting for the rounds of other groups can enlarge a batch at little cost. Entries that
   * overlap mostly wait for the network.
   */
  public boolean takesTurns(long nowNanos) {
    return wasConcurrent && nowNanos - concurrentAtNanos < CONCURRENT_NANOS && !overlaps();
  }

  /** Notes when the evaluation of the latest entry began. */
  public void started(long nanos) {
    startedAtNanos = nanos;
  }

  /** How long the next entry should wait while others are in flight; not positive if it is due. */
  public long delayNanos(long nowNanos) {
    long round = averageRoundNanos;
    return startedAtNanos
        + limited(Math.max(round / ENTRIES_PER_ROUND, fillNanos(round)))
        - nowNanos;
  }

  /** How long a batch may fill: the slower the nodes are, the fewer entries they get. */
  private long fillNanos(long roundNanos) {
    return (roundNanos - log.networkNanos()) / 2;
  }

  private long limited(long nanos) {
    return Math.min(nanos, log.gatheringNanos());
  }

  /** Notes the duration of a round. Called by one thread at a time. */
  public void completed(long roundNanos) {
    averageRoundNanos = MovingAverage.next(averageRoundNanos, roundNanos);
  }

  /**
   * Notes that the last entry in flight has completed. Concurrent callers would split into two
   * batches that alternate; waiting for those that are answered now merges them and saves a round.
   */
  public void drained(int callers, long roundNanos, long nowNanos) {
    long nanos = limited(fillNanos(roundNanos));
    // Callers on other nodes also return within a round.
    gathering.set(
        callers >= GATHERED_CALLERS_MIN && nanos > 0
            ? new Gathering(callers, nanos, nowNanos + roundNanos)
            : null);
  }

  /** What the next batch should wait for; null for nothing. Returns each wait once. */
  public @Nullable Gathering takeGathering(long nowNanos) {
    Gathering taken = gathering.getAndSet(null);
    return taken == null || nowNanos - taken.expiresAtNanos > 0 ? null : taken;
  }
}
