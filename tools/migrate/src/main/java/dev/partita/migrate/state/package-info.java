/** The state directory and its files. */
@Internal
@NullMarked
package dev.partita.migrate.state;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
