/** Paced reads and batched writes on the two endpoints. */
@Internal
@NullMarked
package dev.partita.migrate.remote;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
