/**
 * Keeps the meters of {@code capacity} in line with the tables: what each may use, which indexes
 * its writes feed, and whether its limits are enforced. Reports what AWS would have throttled.
 * Started by {@code server}.
 *
 * <p>Invariant: a table has its limits before the first request reaches it.
 */
@NullMarked
package dev.partita.engine.metering;

import org.jspecify.annotations.NullMarked;
