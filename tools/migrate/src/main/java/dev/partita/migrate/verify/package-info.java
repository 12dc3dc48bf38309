/** Compares two tables while one of them is being written. */
@Internal
@NullMarked
package dev.partita.migrate.verify;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
