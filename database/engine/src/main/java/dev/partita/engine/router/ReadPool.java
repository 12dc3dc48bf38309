package dev.partita.engine.router;

/** Runs reads that may touch the disk. Bounded: reads beyond its room are rejected. */
@FunctionalInterface
public interface ReadPool {

  /** Runs {@code read} when it is the turn of its flow; false if there is no room. */
  boolean tryExecute(ReadFlow flow, Runnable read);

  /** Notes a short request outside the pool: a read or write of one item, or a transaction. */
  default void itemRequested() {}
}
