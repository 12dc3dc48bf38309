/**
 * The replication log: makes the write sets of one replication group durable, in order, and applies
 * them to the group's store.
 *
 * <p>Called by the group's writer in {@code engine}. Invariants: an entry is applied completely or
 * not at all, and only if its batch number is the last one plus one; an entry reported as applied
 * is durable; an entry reported as not appended has changed nothing and never will.
 */
@NullMarked
package dev.partita.replication;

import org.jspecify.annotations.NullMarked;
