/** The durable queue between the stream of a table and its replay. */
@Internal
@NullMarked
package dev.partita.migrate.spool;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
