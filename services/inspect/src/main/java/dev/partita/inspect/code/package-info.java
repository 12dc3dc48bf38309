/** Writes remedies as code. The user's names and values appear only in ASCII string literals. */
@Internal
@NullMarked
package dev.partita.inspect.code;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
