/**
 * Adapts the gRPC transport of Ratis to logs with few entries in flight. The Raft server loads it
 * by class name. gRPC's wire protocol is unchanged, and a {@link
 * dev.partita.replication.ratis.transport.DirectLink} carries the same messages.
 */
@NullMarked
package dev.partita.replication.ratis.transport;

import org.jspecify.annotations.NullMarked;
