/**
 * Measures the servers' processor time for each request, against another build, for {@code partita
 * bench cost}, and for each pool of threads, for {@code partita bench pools}. It starts its own
 * servers on loopback.
 */
@Internal
@NullMarked
package dev.partita.bench.cost;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
