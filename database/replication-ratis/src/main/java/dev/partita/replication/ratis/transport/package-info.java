/**
 * Adapts the gRPC transport of Ratis to logs with one entry in flight. The Raft server loads it by
 * class name. The wire protocol is unchanged.
 */
@NullMarked
package dev.partita.replication.ratis.transport;

import org.jspecify.annotations.NullMarked;
