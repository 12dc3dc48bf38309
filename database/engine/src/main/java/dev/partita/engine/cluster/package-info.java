/**
 * What nodes of a cluster say to each other about replication groups: commands and reads go to the
 * node that leads, outcomes and answers come back. {@link dev.partita.engine.cluster.ClusterGroups}
 * finds the leader of a group, here or elsewhere; {@link dev.partita.engine.cluster.PeerRequests}
 * answers other nodes. A single node loads none of this.
 *
 * <p>Invariants: a command gets exactly one outcome, and is carried out at most once; a node never
 * passes on what another one asks; bytes that are no message end in a {@link
 * dev.partita.engine.cluster.MalformedMessageException}, whatever they are, and take no more memory
 * than a few times their length.
 */
@NullMarked
package dev.partita.engine.cluster;

import org.jspecify.annotations.NullMarked;
