/** Backups, point-in-time recovery, export and import: their lifecycle on a node. */
@NullMarked
package dev.partita.backup;

import org.jspecify.annotations.NullMarked;
