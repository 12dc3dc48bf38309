/**
 * Moves partitions between replication groups under load. {@link
 * dev.partita.engine.move.PartitionMoves} plans moves and runs their jobs on the metadata leader;
 * the groups carry out the steps ({@code MoveStep}).
 *
 * <p>Invariants: at most one group serves a key; the source deletes its copy only after the map
 * names the target; the target deletes its copy only after the source has promised never to seal.
 */
@NullMarked
package dev.partita.engine.move;

import org.jspecify.annotations.NullMarked;
