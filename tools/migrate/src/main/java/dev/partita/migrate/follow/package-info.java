/** Spools the changes of a table and replays them. */
@Internal
@NullMarked
package dev.partita.migrate.follow;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
