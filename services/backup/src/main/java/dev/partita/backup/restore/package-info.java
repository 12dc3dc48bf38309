/** Restores tables from archives. */
@NullMarked
package dev.partita.backup.restore;

import org.jspecify.annotations.NullMarked;
