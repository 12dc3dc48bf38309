package dev.partita.dax.codec;

import java.time.Duration;

/** The memory of one request. It is released when the reply has been written. */
public interface RequestMemory {
  /** A suitable pause between two calls of {@link #tryReserve}, for a caller that polls. */
  Duration RETRY_INTERVAL = Duration.ofMillis(5);

  /** Takes more memory, or returns false if the server has none to spare. */
  boolean tryReserve(long bytes);

  /**
   * Takes more memory, and may wait for it. Not for event loops.
   *
   * @throws DaxException if the server has none to spare
   */
  default void reserve(long bytes) {
    if (!tryReserve(bytes)) {
      throw DaxException.overloaded();
    }
  }
}
