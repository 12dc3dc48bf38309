/** What inspectors have seen, as immutable records that nodes exchange and add up. */
@Internal
@NullMarked
package dev.partita.inspect.traffic;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
