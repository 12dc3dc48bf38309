package dev.partita.engine.globalindex;

import dev.partita.base.Scheduler;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Ends the wait for a chunk after one to two times {@link #SLOW_MILLIS}. Only one timer is set at a
 * time, because a busy partition sends hundreds of chunks a second. Thread-safe.
 */
final class ChunkTimer {
  /** An index partition that takes longer to respond is slow. */
  static final long SLOW_MILLIS = 200;

  private final Scheduler timers;
  private @Nullable CompletableFuture<Boolean> next;
  private boolean isSet;

  ChunkTimer(Scheduler timers) {
    this.timers = timers;
  }

  /** Completes {@code isComplete} with false if it takes too long. Earlier ones must be done. */
  synchronized void watch(CompletableFuture<Boolean> isComplete) {
    next = isSet ? isComplete : null;
    if (!isSet) {
      isSet = true;
      timers.schedule(() -> expire(isComplete), SLOW_MILLIS);
    }
  }

  private void expire(CompletableFuture<Boolean> watched) {
    synchronized (this) {
      isSet = false;
      if (next != null && !next.isDone()) {
        watch(next);
      }
    }
    watched.complete(false);
  }
}
