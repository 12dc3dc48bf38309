/** Rewrites recorded reads for another index. Its functions are pure; trials judge the results. */
@Internal
@NullMarked
package dev.partita.inspect.remedy;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
