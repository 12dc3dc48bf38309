/**
 * Replicates the items of global tables between regions. The server starts one {@link
 * dev.partita.global.replication.Replication} per region; the control plane asks it for progress.
 *
 * <p>A table's owner runs one sender for each other member. A sender pushes only the writes made in
 * its own region and confirms them after the receiver has merged them durably. Merging is
 * idempotent and commutative, so any node receives, and receivers keep no state. An idle table
 * causes no log entry and no message of its own.
 */
@NullMarked
package dev.partita.global.replication;

import org.jspecify.annotations.NullMarked;
