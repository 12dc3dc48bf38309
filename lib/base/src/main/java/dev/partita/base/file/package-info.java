/** Files that survive crashes, and files that only their owner can access. */
@Internal
@NullMarked
package dev.partita.base.file;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
