/** Checks and estimates before a migration, and the settings of the target tables. */
@Internal
@NullMarked
package dev.partita.migrate.plan;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
