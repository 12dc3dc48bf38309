/**
 * Imports into new tables. A table stays CREATING until all of its input has been read, and is
 * deleted if that fails.
 */
@NullMarked
package dev.partita.backup.transfer.imports;

import org.jspecify.annotations.NullMarked;
