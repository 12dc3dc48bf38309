/**
 * Connects module {@code dax} to a node: the database behind the cache, the stored attribute lists,
 * discovery and invalidation between nodes, metrics and DescribeClusters. {@code Node} starts a
 * {@link dev.partita.server.dax.DaxNode}.
 *
 * <p>Invariant: a node without {@code --dax} loads none of these classes.
 */
@NullMarked
package dev.partita.server.dax;

import org.jspecify.annotations.NullMarked;
