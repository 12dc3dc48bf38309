/** Threads for long computations, which must not delay the threads of short requests (ADR 0077). */
@Internal
@NullMarked
package dev.partita.base.thread;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
