/** The files through which commands talk to a running migration. */
@Internal
@NullMarked
package dev.partita.migrate.control;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
