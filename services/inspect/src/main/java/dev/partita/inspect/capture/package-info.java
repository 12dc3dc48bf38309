/** Observes the requests of one node, in bounded memory, and never changes a response. */
@Internal
@NullMarked
package dev.partita.inspect.capture;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
