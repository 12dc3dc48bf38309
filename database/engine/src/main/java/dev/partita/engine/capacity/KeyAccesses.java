package dev.partita.engine.capacity;

/** Hears of each access to a table or global index, while somebody wants to know its keys. */
public interface KeyAccesses {
  /**
   * Something was read or written.
   *
   * @param key the storage key, or what all keys in question begin with
   */
  void used(byte[] key, Throttle.Access access, double units);

  /** An access exceeded a limit, whether it was refused or not. */
  void throttled(byte[] key);
}
