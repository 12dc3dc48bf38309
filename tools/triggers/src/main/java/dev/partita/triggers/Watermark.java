package dev.partita.triggers;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** The moment before which all changes of a stream were delivered. Thread-safe. */
final class Watermark {
  private final Map<String, OptionalLong> shards = new HashMap<>();
  private OptionalLong nanos = OptionalLong.empty();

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
