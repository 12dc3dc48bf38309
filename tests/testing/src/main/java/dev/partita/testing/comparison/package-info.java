/**
 * Sends random operations to a server and to the reference model and compares every response.
 *
 * <p>Tests use {@link dev.partita.testing.comparison.RandomisedComparison}, long runs use {@link
 * dev.partita.testing.comparison.RandomisedComparisonMain}. A server is any {@link
 * dev.partita.testing.comparison.Endpoint}: an HTTP address, or, to test the comparison itself, the
 * model with a deliberate mistake.
 *
 * <p>Invariants: the server has no other client; eventually consistent reads see all earlier
 * writes, as on a single node.
 */
@NullMarked
package dev.partita.testing.comparison;

import org.jspecify.annotations.NullMarked;
