package dev.partita.dax.codec;

import java.time.Duration;

/** The memory of one request. It is released when the reply has been written. */
public interface RequestMemory {
  /** The pause between two attempts to get memory. */
  Duration RETRY_INTERVAL = Duration.ofMillis(5);

  /** Takes more memory, or returns false if the server has none to spare. */
  boolean tryReserve(long bytes);

  /**
   * Takes more memory, and waits up to 10 seconds for it. Not for event loops.
   *
   * @throws DaxException if the server has none to spare
   */
  default void reserve(long bytes) {
    try {
      for (long retries = 0; !tryReserve(bytes); retries++) {
        if (retries == Duration.ofSeconds(10).dividedBy(RETRY_INTERVAL)) {
          throw DaxException.overloaded();
        }
        Thread.sleep(RETRY_INTERVAL);
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw DaxException.overloaded();
    }
  }
}
