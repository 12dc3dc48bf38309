/** Threads for long computations, which must not delay short requests (ADR 0077), and joins. */
@Internal
@NullMarked
package dev.partita.base.thread;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
