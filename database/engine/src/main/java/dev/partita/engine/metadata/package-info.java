/**
 * The metadata service: which tables there are, what they are like and where their partitions lie.
 * Held in a replication group of its own. The router and the operations read its descriptors, which
 * are immutable; only the control plane changes them, by its {@link
 * dev.partita.engine.metadata.CatalogWriter}.
 *
 * <p>Invariants: table and partition ids are never used again; a descriptor is visible only after
 * it is durable.
 */
@NullMarked
package dev.partita.engine.metadata;

import org.jspecify.annotations.NullMarked;
