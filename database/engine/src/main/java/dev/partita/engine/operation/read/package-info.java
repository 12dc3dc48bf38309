/**
 * Requests that read items: GetItem, BatchGetItem, TransactGetItems, Query and Scan. Each makes a
 * plan, reads through the request router on a thread that may wait for the disk, and makes the
 * answer. Called by {@link dev.partita.engine.Engine}; {@code statement} builds on it.
 */
@NullMarked
package dev.partita.engine.operation.read;

import org.jspecify.annotations.NullMarked;
