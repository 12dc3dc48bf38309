package dev.partita.triggers;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** The moment before which all changes of a stream were delivered. Thread-safe. */
final class Watermark {
  private static final int RUN_MAX = 5_000;

  private final Map<String, OptionalLong> shards = new HashMap<>();
  private OptionalLong nanos = OptionalLong.empty();
  private int runBehind;
  private int runDemanded;
  private long demandedAtNanos;

  /** Records that this many empty pages have preceded a record that existed all along. */
  synchronized void misled(long emptyPages) {
    runBehind = Math.max(runBehind, 2 * (int) Math.min(emptyPages, RUN_MAX));
  }

  /** The run of empty pages that experience with this stream asks of an iterator that is behind. */
  synchronized int runBehind() {
    return runBehind;
  }

  /** Requires this run of empty pages from all shards, until the watermark passes this time. */
  synchronized void demand(int emptyPages, long nowNanos) {
    runDemanded = Math.max(emptyPages, runBehind);
    demandedAtNanos = nowNanos;
  }

  /** The run of empty pages that a demand requires for advancing a shard to this time. */
  synchronized int runDemanded(String shardId, long toNanos) {
    OptionalLong through = shards.getOrDefault(shardId, OptionalLong.empty());
    boolean isMet = through.isPresent() && through.getAsLong() - demandedAtNanos >= 0;
    return isMet || toNanos - demandedAtNanos < 0 ? 0 : runDemanded;
  }

  /** Sets the shards that hold the watermark back: those that new changes may be behind. */
  synchronized void track(Collection<String> shardIds) {
    shards.keySet().retainAll(shardIds);
    shardIds.forEach(id -> shards.putIfAbsent(id, OptionalLong.empty()));
  }

  /** Records that a shard has no undelivered change from before this monotonic time. */
  synchronized void advance(String shardId, long throughNanos) {
    shards.replace(shardId, OptionalLong.of(throughNanos));
  }

  /** A monotonic time that never decreases; empty until every shard has one. */
  synchronized OptionalLong nanos() {
    if (shards.values().stream().allMatch(OptionalLong::isPresent)) {
      OptionalLong least = shards.values().stream().mapToLong(OptionalLong::orElseThrow).min();
      if (least.isPresent() && (nanos.isEmpty() || least.getAsLong() - nanos.getAsLong() > 0)) {
        nanos = least;
      }
    }
    return nanos;
  }
}
