/** When an overloaded queue refuses requests (ADR 0077). */
@Internal
@NullMarked
package dev.partita.base.admission;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
