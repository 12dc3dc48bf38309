/** The search of one replica: an exact scan, or candidates from its graph that are rescored. */
@Internal
@NullMarked
package dev.partita.vector.search;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
