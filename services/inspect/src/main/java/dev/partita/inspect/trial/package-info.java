/** Tries remedies on private copies. It only reads the user's tables, and without metering. */
@Internal
@NullMarked
package dev.partita.inspect.trial;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
