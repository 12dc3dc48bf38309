/**
 * Requests that write items: PutItem, UpdateItem, DeleteItem, BatchWriteItem, TransactWriteItems.
 * Each checks in AWS's order and words, plans against the table as it is, and has the writer of the
 * item's group decide. Called by {@link dev.partita.engine.Engine}; {@code statement} builds on it.
 */
@NullMarked
package dev.partita.engine.operation.write;

import org.jspecify.annotations.NullMarked;
