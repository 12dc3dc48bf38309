package dev.partita.protocol.json;

/** Limits the memory used by parsed requests. */
@FunctionalInterface
public interface MemoryBudget {

  /**
   * Reserves {@code bytes} until the response is set. Returns false and reserves nothing if there
   * is no room now.
   */
  boolean charge(long bytes);
}
