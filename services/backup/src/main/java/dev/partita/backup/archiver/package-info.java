/** Writes archives: follows changes, scans bases, compacts and expires. */
@NullMarked
package dev.partita.backup.archiver;

import org.jspecify.annotations.NullMarked;
