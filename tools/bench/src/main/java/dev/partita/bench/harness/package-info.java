/**
 * What the rows of {@code partita bench compare} share: child processes, their metrics, and the
 * tables of reports. Called by {@code compare} and {@code latency}.
 *
 * <p>Invariant: the processes and their data end with the run, also after a signal.
 */
@Internal
@NullMarked
package dev.partita.bench.harness;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
