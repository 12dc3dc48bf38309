package dev.partita.triggers;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the shards of a stream with a checkpoint. */
record ShardLineage(StreamDescription stream, Checkpoints checkpoints) {
  Set<String> listed() {
    return stream.shards().stream().map(StreamDescription.Shard::id).collect(Collectors.toSet());
  }

  boolean isFinished(String shardId) {
    return checkpoints.position(shardId).orElse(null) instanceof Position.Finished;
  }

  boolean areAllFinished() {
    return listed().stream().allMatch(this::isFinished);
  }

  /** The finished shards whose children are not listed yet. */
  List<String> childless() {
    Set<String> parents =
        stream.shards().stream()
            .flatMap(shard -> shard.parentId().stream())
            .collect(Collectors.toSet());
    return listed().stream().filter(id -> isFinished(id) && !parents.contains(id)).toList();
  }

  /** The shards that have unread records, or whose children may have. */
  Set<String> pending() {
    Set<String> pending =
        listed().stream()
            .filter(id -> !isFinished(id))
            .collect(Collectors.toCollection(HashSet::new));
    pending.addAll(childless());
    return pending;
  }

  /**
   * Removes the shards that the stream no longer lists from the checkpoint.
   *
   * @param running shards that still have a reader
   * @throws StreamGapException if one may have had unread records
   */
  void forgetExpired(Set<String> running, ShardReader.Parts parts) throws IOException {
    Set<String> kept = new HashSet<>(listed());
    kept.addAll(running);
    boolean hasGap = false;
    for (String id : checkpoints.visitedShardIds()) {
      if (!kept.contains(id)
          && !isFinished(id)
          && checkpoints.times(id).filter(times -> times.isRecent(parts.serverTime())).isEmpty()) {
        parts.reportGap("shard " + id + " expired before it was read to its end");
        hasGap = true;
      }
    }
    checkpoints.retain(kept);
    if (hasGap) {
      checkpoints.saveAll(Map.of());
    }
  }

  /**
   * Checks that no shard expired unread, and adds the new shards to the checkpoint. The description
   * of a shard may omit an expired parent.
   */
  void requireNoGap() throws IOException {
    Set<String> listed = listed();
    Set<String> known = checkpoints.shardIds();
    for (String id : known) {
      if (!listed.contains(id) && !isFinished(id)) {
        throw new StreamGapException("shard " + id + " expired before it was read");
      }
    }
    Map<String, Position> added = new HashMap<>();
    for (StreamDescription.Shard shard : stream.shards()) {
      if (!known.contains(shard.id())) {
        boolean hasParent =
            shard.parentId().filter(id -> listed.contains(id) || known.contains(id)).isPresent();
        if (!hasParent && !listed.containsAll(known)) {
          throw new StreamGapException("the parent of shard " + shard.id() + " expired unread");
        }
        added.put(shard.id(), new Position.TrimHorizon());
      }
    }
    if (!added.isEmpty()) {
      checkpoints.saveAll(added);
    }
  }
}
