package dev.partita.engine.task;

import org.jspecify.annotations.Nullable;

/**
 * This node as the possible owner of a task. An ownership is over before the next one begins.
 * Implementations are thread-safe and do not block.
 */
public interface Owner<O extends Ownership> {

  /** The current ownership; null if this node has none. */
  @Nullable O current();

  /**
   * Calls {@code listener} after an ownership has begun or ended, on any thread. Additional calls
   * are allowed. The listener must not block.
   */
  void addListener(Runnable listener);

  void removeListener(Runnable listener);
}
