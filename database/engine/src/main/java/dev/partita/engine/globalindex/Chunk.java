package dev.partita.engine.globalindex;

import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.storage.format.KeyRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Some changes on their way to the index partitions. It does not keep them: only their rows wait,
 * in queues that have a budget.
 *
 * @param recordBytes what leaves the backlog once all indexes have these changes
 */
record Chunk(long lastSequence, long recordBytes, List<Target> targets) {
  /** An index partition that gets rows, and its response. */
  record Target(ReplicationGroupId group, KeyRange range, CompletableFuture<Outcome> response) {
    /** Null while there is no response. */
    @Nullable Outcome outcome() {
      return response.isDone() ? response.resultNow() : null;
    }
  }

  /** Completes when all targets have responded, on the thread of the last response. */
  CompletableFuture<?> responses() {
    return CompletableFuture.allOf(
        targets.stream().map(Target::response).toArray(CompletableFuture<?>[]::new));
  }

  /** The targets that have failed or not yet responded. */
  List<Target> lacking() {
    return targets.stream().filter(each -> !(each.outcome() instanceof Outcome.Applied)).toList();
  }

  /** Whether a target has failed for another reason than a split or move. */
  boolean isUnavailable() {
    return lacking().stream().anyMatch(each -> !(each.outcome() instanceof Outcome.WrongPartition));
  }
}
