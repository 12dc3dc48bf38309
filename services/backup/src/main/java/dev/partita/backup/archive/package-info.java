/** Archives: a table over a span of time, as immutable files in an object store. */
@NullMarked
package dev.partita.backup.archive;

import org.jspecify.annotations.NullMarked;
