/**
 * Requests about global tables. Called by {@link dev.partita.engine.Engine}.
 *
 * <p>Invariant: no table has replicas in other regions yet, so nothing here changes a table.
 */
@NullMarked
package dev.partita.engine.operation.globaltable;

import org.jspecify.annotations.NullMarked;
