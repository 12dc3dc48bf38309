package dev.partita.engine.group;

/**
 * Answers the searches that other nodes send with {@link Group#search}. Another module implements
 * it and defines the bytes.
 */
@FunctionalInterface
public interface RowSearcher {

  /** Searches a replica of this node. May read the disk, and fails as reads of a group do. */
  byte[] search(ReplicationGroup replica, byte[] query);
}
