/**
 * DynamoDB's data: attribute values, items, keys and their sizes. All other modules use these
 * types.
 *
 * <p>Invariant: everything here is a pure value, without I/O.
 */
@NullMarked
package dev.partita.model;

import org.jspecify.annotations.NullMarked;
