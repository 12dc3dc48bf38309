package dev.partita.storage;

/** When a write is acknowledged. */
public enum Durability {
  /** Forced to disk (fsync): survives power loss. */
  SYNC,
  /** Passed to the operating system: survives the end of the process, but not of the machine. */
  ASYNC,
  /**
   * In memory, because a replicated log holds the write until it is flushed: flushed now and then
   * and at close. After a crash the store is as it was at its last flush, over all families.
   */
  LOGGED,
  /** In memory mode: there is no write-ahead log, and nothing survives the process. */
  NONE
}
