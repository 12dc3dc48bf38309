/** Files that survive crashes. */
@Internal
@NullMarked
package dev.partita.base.file;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
