/** Finds costly uses of a data model in observed traffic. Trials check its remedies. */
@Internal
@NullMarked
package dev.partita.inspect.advice;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
