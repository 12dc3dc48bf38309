/** Finds costly uses of a data model in observed traffic. Its rules are pure functions. */
@Internal
@NullMarked
package dev.partita.inspect.advice;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
