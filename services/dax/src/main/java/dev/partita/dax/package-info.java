/**
 * A server for the protocol of Amazon DynamoDB Accelerator (DAX): a write-through cache in front of
 * a DynamoDB API. {@link dev.partita.dax.DaxServer} is the entry point; what it needs from its host
 * is in {@code port}.
 */
@NullMarked
package dev.partita.dax;

import org.jspecify.annotations.NullMarked;
