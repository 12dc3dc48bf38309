package dev.partita.storage;

/**
 * The state of a store at one moment, over all its families. The store cannot close or compact away
 * what a snapshot sees, so close it soon.
 */
public interface Snapshot extends StoreReader, AutoCloseable {

  /** Closing twice has no effect. */
  @Override
  void close();
}
