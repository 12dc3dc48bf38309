/**
 * The rows of {@code partita bench compare} that ask whether one server's latency stays the same:
 * beside other work, under overload, behind deletes, and as data grows. Called by {@code cli}.
 *
 * <p>Invariants: items are incompressible, keys uniform, and latency comes from an open loop; a
 * ratio is withheld if a request failed or the other work did not last; only the DynamoDB API is
 * required of a server, so that an older build can be the baseline.
 */
@Internal
@NullMarked
package dev.partita.bench.latency;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
