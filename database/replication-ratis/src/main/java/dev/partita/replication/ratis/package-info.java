/**
 * The replication log of a group whose replicas lie on several nodes, on Apache Ratis.
 *
 * <p>{@link dev.partita.replication.ratis.RatisNode} is opened once by each node of a cluster and
 * opens a {@link dev.partita.replication.ratis.RatisLog} for every group that has a replica here.
 * Nothing else imports Ratis, and a node without a cluster does not load this package.
 *
 * <p>Invariants: an entry reaches the store in one batch with the place in the Raft log that it
 * comes from, or not at all; every replica takes and drops the same entries; what was evaluated
 * under one leadership is never applied under another; what is reported as not appended never
 * reaches the Raft log, or can no longer be committed.
 */
@NullMarked
package dev.partita.replication.ratis;

import org.jspecify.annotations.NullMarked;
