/**
 * The replication log of a node without other replicas: the store's write-ahead log is the log.
 *
 * <p>Opened by {@code server}; the engine uses it as a {@code ReplicationLog}. Invariant: an entry
 * and its position are written together or not at all.
 */
@NullMarked
package dev.partita.replication.local;

import org.jspecify.annotations.NullMarked;
