package dev.partita.replication.ratis.transport;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The pause of a follower that the quorum does not need. With many groups, one interval gathers
 * only an entry or two, so the pause continues while the others keep committing. Thread-safe.
 */
final class FollowerPause {
  static final int INTERVALS_MAX = 5;

  /** More entries in one request save little. */
  static final int ENTRIES_ENOUGH = 4;

  private final Consumer<Runnable> afterInterval;
  private final Supplier<Indexes> indexes;
  private final Runnable onEnd;
  private final AtomicBoolean isActive = new AtomicBoolean();

  /** The last entry that the leader has logged, that is committed, and that the follower has. */
  record Indexes(long logged, long committed, long matched) {}

  /** {@code indexes} throws IllegalStateException once the log is closed. */
  FollowerPause(Consumer<Runnable> afterInterval, Supplier<Indexes> indexes, Runnable onEnd) {
    this.afterInterval = afterInterval;
    this.indexes = indexes;
    this.onEnd = onEnd;
  }

  boolean isActive() {
    return isActive.get();
  }

  /** Does nothing during a pause. */
  void start() {
    if (isActive.compareAndSet(false, true)) {
      afterInterval.accept(() -> elapsed(1, /* loggedBefore= */ -1));
    }
  }

  private void elapsed(int intervals, long loggedBefore) {
    try {
      Indexes now = indexes.get();
      // An entry that stays uncommitted for a whole interval may need this follower.
      if (intervals < INTERVALS_MAX
          && now.committed >= loggedBefore
          && now.logged - now.matched < ENTRIES_ENOUGH) {
        afterInterval.accept(() -> elapsed(intervals + 1, now.logged));
        return;
      }
    } catch (IllegalStateException _) {
      // The appender has ended with its log.
    }
    isActive.set(false);
    onEnd.run();
  }
}
