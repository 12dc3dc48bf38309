/**
 * The control plane: creates, changes and deletes tables and their indexes, streams and time to
 * live. The operations on tables call it; the requests on items only read the catalog.
 *
 * <p>A requested change is stored first, with a status such as CREATING or DELETING. That status is
 * the phase of a job, which completes the change step by step. Invariants: one job at a time
 * changes a table, and no thread waits for a group, so a group that does not answer delays only its
 * own tables; every step is harmless to repeat, so a job continues after a restart.
 */
@NullMarked
package dev.partita.engine.controlplane;

import org.jspecify.annotations.NullMarked;
