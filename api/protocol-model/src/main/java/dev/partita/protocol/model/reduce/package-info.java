/**
 * Reduces DynamoDB's API model at build time. The build runs {@link
 * dev.partita.protocol.model.reduce.ReduceModel}. It reads the Smithy model, keeps the shapes that
 * requests need, applies the overlay (every difference between AWS and its own model) and writes a
 * small text file, which the protocol loads at start. A second overlay adds the operations of
 * DynamoDB Streams, which the model lacks. Nothing in this package is shipped.
 *
 * <p>An overlay line that no longer fits the model fails the build, so that a new model is never
 * misread.
 */
@NullMarked
package dev.partita.protocol.model.reduce;

import org.jspecify.annotations.NullMarked;
